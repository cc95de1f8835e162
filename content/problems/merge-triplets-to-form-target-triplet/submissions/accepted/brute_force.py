from itertools import combinations_with_replacement


class Solution:
    def merge_triplets(self, triplets: list[list[int]], target: list[int]) -> bool:
        for a, b, c in combinations_with_replacement(triplets, 3):
            if [max(values) for values in zip(a, b, c)] == target:
                return True
        return False
