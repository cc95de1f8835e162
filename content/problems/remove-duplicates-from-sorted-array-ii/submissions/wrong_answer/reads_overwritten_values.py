# Wrong: compares each value with the one two positions earlier, which it may have already
# overwritten.
class Solution:
    def remove_duplicates(self, nums: list[int]) -> int:
        kept = 0
        for i, value in enumerate(nums):
            if kept < 2 or value != nums[i - 2]:
                nums[kept] = value
                kept += 1
        return kept
