class Solution:
    def search_insert(self, nums: list[int], target: int) -> int:
        index = 0
        while index < len(nums) and nums[index] < target:
            index += 1
        return index
