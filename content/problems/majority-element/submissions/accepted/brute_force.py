class Solution:
    def majority_element(self, nums: list[int]) -> int:
        return next(value for value in nums if nums.count(value) > len(nums) // 2)
