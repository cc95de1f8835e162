# Wrong: drops the last run.
class Solution:
    def summary_ranges(self, nums: list[int]) -> list[str]:
        ranges = []
        start = 0
        for end in range(len(nums) - 1):
            if nums[end] + 1 != nums[end + 1]:
                ranges.append(str(nums[end]) if start == end else f"{nums[start]}->{nums[end]}")
                start = end + 1
        return ranges
