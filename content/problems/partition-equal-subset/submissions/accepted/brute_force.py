from itertools import combinations


class Solution:
    def can_partition(self, nums: list[int]) -> bool:
        total = sum(nums)
        return any(
            2 * sum(subset) == total
            for size in range(len(nums) + 1)
            for subset in combinations(nums, size)
        )
