class Solution:
    def missing_number(self, nums: list[int]) -> int:
        missing = len(nums)  # the indices cover 0 to n - 1
        for i, num in enumerate(nums):
            missing ^= i ^ num
        return missing
