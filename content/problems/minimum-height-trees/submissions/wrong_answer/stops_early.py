# Wrong: stops removing leaves when three nodes remain.
class Solution:
    def find_min_height_trees(self, n: int, edges: list[list[int]]) -> list[int]:
        neighbors: list[set[int]] = [set() for _ in range(n)]
        for a, b in edges:
            neighbors[a].add(b)
            neighbors[b].add(a)
        leaves = [node for node in range(n) if len(neighbors[node]) <= 1]
        remaining = n
        while remaining > 3:
            remaining -= len(leaves)
            inner = []
            for leaf in leaves:
                for neighbor in neighbors[leaf]:
                    neighbors[neighbor].remove(leaf)
                    if len(neighbors[neighbor]) == 1:
                        inner.append(neighbor)
            leaves = inner
        return leaves
