class Solution:
    def find_min(self, nums: list[int]) -> int:
        return min(nums)
