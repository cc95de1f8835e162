# Wrong: returns false if the source is the destination and has no edges.
class Solution:
    def valid_path(self, n: int, edges: list[list[int]], source: int, destination: int) -> bool:
        neighbors = [[] for _ in range(n)]
        for a, b in edges:
            neighbors[a].append(b)
            neighbors[b].append(a)
        seen = [False] * n
        stack = [source]
        while stack:
            node = stack.pop()
            for neighbor in neighbors[node]:
                if not seen[neighbor]:
                    seen[neighbor] = True
                    stack.append(neighbor)
        return seen[destination]
