class Solution:
    def summary_ranges(self, nums: list[int]) -> list[str]:
        ranges = []
        for first in nums:
            if first - 1 not in nums:
                last = first
                while last + 1 in nums:
                    last += 1
                ranges.append(str(first) if first == last else f"{first}->{last}")
        return ranges
