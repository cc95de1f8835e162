from math import prod


class Solution:
    def product_except_self(self, nums: list[int]) -> list[int]:
        return [prod(nums[:i] + nums[i + 1 :]) for i in range(len(nums))]
