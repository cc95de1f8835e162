class Solution:
    def remove_duplicates(self, nums: list[int]) -> int:
        i = 2
        while i < len(nums):
            if nums[i] == nums[i - 2]:
                del nums[i]  # shifts the rest to the left
            else:
                i += 1
        return len(nums)
