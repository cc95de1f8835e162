from math import inf


class Solution:
    def towns_in_range(self, n: int, roads: list[list[int]], start: int, limit: int) -> int:
        best = [inf] * n
        best[start] = 0
        for _ in range(n - 1):
            for a, b, length in roads:
                best[b] = min(best[b], best[a] + length)
                best[a] = min(best[a], best[b] + length)
        return sum(total <= limit for total in best)
