from itertools import pairwise, permutations


class Solution:
    def shortest_tour(self, dist: list[list[int]]) -> int:
        tours = ((0, *order, 0) for order in permutations(range(1, len(dist))))
        return min(sum(dist[a][b] for a, b in pairwise(tour)) for tour in tours)
