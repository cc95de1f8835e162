# Wrong: skips the element after each one it removes, so some duplicates remain.
class Solution:
    def remove_duplicates(self, nums: list[int]) -> int:
        for i, num in enumerate(nums):
            if i > 0 and num == nums[i - 1]:
                del nums[i]
        return len(nums)
