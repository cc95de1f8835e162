# Wrong: counts the distinct values, but leaves the caller's array unchanged.
class Solution:
    def remove_duplicates(self, nums: list[int]) -> int:
        nums = sorted(set(nums))
        return len(nums)
