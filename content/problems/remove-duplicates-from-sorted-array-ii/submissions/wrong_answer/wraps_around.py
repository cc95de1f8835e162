# Wrong: drops the second element when it equals the last one.
class Solution:
    def remove_duplicates(self, nums: list[int]) -> int:
        kept = 0
        for value in nums:
            if kept < 1 or value != nums[kept - 2]:
                nums[kept] = value
                kept += 1
        return kept
