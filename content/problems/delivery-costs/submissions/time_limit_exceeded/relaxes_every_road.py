from math import inf


# Too slow: checks every road in each of n - 1 rounds.
class Solution:
    def delivery_costs(self, n: int, roads: list[list[int]], start: int) -> list[int]:
        best = [inf] * n
        best[start] = 0
        for _ in range(n - 1):
            for a, b, cost in roads:
                best[b] = min(best[b], best[a] + cost)
        return [-1 if total == inf else total for total in best]
