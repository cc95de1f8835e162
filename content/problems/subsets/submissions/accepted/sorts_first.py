from itertools import combinations


# Sorts the numbers first, so each subset is in ascending order.
class Solution:
    def subsets(self, nums: list[int]) -> list[list[int]]:
        ordered = sorted(nums)
        return [list(c) for k in range(len(nums) + 1) for c in combinations(ordered, k)]
