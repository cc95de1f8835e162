from math import inf


class Solution:
    def nearest_warehouse(self, n: int, roads: list[list[int]], warehouses: list[int]) -> list[int]:
        best = [inf] * n
        for town in warehouses:
            best[town] = 0
        for _ in range(n - 1):
            for a, b, length in roads:
                best[b] = min(best[b], best[a] + length)
                best[a] = min(best[a], best[b] + length)
        return [-1 if total == inf else total for total in best]
