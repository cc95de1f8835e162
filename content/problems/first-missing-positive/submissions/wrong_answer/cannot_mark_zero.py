# Wrong: marks a number as seen by negating an element, which has no effect on a 0.
class Solution:
    def first_missing_positive(self, nums: list[int]) -> int:
        n = len(nums)
        for i in range(n):
            nums[i] = max(nums[i], 0)
        for value in nums:
            slot = abs(value) - 1
            if 0 <= slot < n:
                nums[slot] = -abs(nums[slot])
        return next((i + 1 for i in range(n) if nums[i] >= 0), n + 1)
