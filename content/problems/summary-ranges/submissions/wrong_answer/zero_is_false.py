# Wrong: drops the 0 from a longer run that starts at 0.
class Solution:
    def summary_ranges(self, nums: list[int]) -> list[str]:
        ranges = []
        first = None
        for i, value in enumerate(nums):
            if not first:
                first = value
            if i == len(nums) - 1 or value + 1 != nums[i + 1]:
                ranges.append(str(value) if first == value else f"{first}->{value}")
                first = None
        return ranges
