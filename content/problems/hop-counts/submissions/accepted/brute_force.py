class Solution:
    def hop_counts(self, n: int, links: list[list[int]], source: int) -> list[int]:
        """Scans all links once per hop, for the routers that are one hop farther away."""
        hops = [-1] * n
        hops[source] = 0
        distance = farthest = 0
        while distance <= farthest:
            for a, b in links:
                for near, far in (a, b), (b, a):
                    if hops[near] == distance and hops[far] == -1:
                        hops[far] = farthest = distance + 1
            distance += 1
        return hops
