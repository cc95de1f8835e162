from itertools import permutations


# Wrong: assumes travel times are the same in both directions.
class Solution:
    def shortest_tour(self, dist: list[list[int]]) -> int:
        n = len(dist)
        return min(
            sum(dist[min(a, b)][max(a, b)] for a, b in zip((0, *order), (*order, 0)))
            for order in permutations(range(1, n))
        )
