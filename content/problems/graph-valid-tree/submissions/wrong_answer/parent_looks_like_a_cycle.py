# Wrong: rejects every tree with an edge, as if the edge back to a node's parent were a cycle.
class Solution:
    def valid_tree(self, n: int, edges: list[list[int]]) -> bool:
        neighbors = [[] for _ in range(n)]
        for a, b in edges:
            neighbors[a].append(b)
            neighbors[b].append(a)
        reached = {0}
        waiting = [0]
        while waiting:
            for neighbor in neighbors[waiting.pop()]:
                if neighbor in reached:
                    return False
                reached.add(neighbor)
                waiting.append(neighbor)
        return len(reached) == n
