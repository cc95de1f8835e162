from math import inf


class Solution:
    def length_of_lis(self, nums: list[int]) -> int:
        def longest(i: int, last: float) -> int:
            if i == len(nums):
                return 0
            without = longest(i + 1, last)
            if nums[i] <= last:
                return without
            return max(without, 1 + longest(i + 1, nums[i]))

        return longest(0, -inf)
