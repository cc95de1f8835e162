class Solution:
    def valid_path(self, n: int, edges: list[list[int]], source: int, destination: int) -> bool:
        """Scans all edges again and again, until no more nodes get marked."""
        seen = [False] * n
        seen[source] = True
        changed = True
        while changed:
            changed = False
            for a, b in edges:
                if seen[a] != seen[b]:
                    seen[a] = seen[b] = True
                    changed = True
        return seen[destination]
