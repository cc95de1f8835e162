# Wrong: treats a number as missing when it appears an even number of times.
class Solution:
    def first_missing_positive(self, nums: list[int]) -> int:
        n = len(nums)
        for i in range(n):
            if nums[i] <= 0:
                nums[i] = n + 1
        for value in nums:
            if abs(value) <= n:
                nums[abs(value) - 1] *= -1
        return next((i + 1 for i in range(n) if nums[i] > 0), n + 1)
