class Solution:
    def valid_path(self, n: int, edges: list[list[int]], source: int, destination: int) -> bool:
        neighbors = [[] for _ in range(n)]
        for a, b in edges:
            neighbors[a].append(b)
            neighbors[b].append(a)
        seen = [False] * n

        def visit(node: int) -> None:
            seen[node] = True
            for neighbor in neighbors[node]:
                if not seen[neighbor]:
                    visit(neighbor)

        visit(source)
        return seen[destination]
