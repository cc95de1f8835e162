# Wrong: only merges intervals that are adjacent in the unsorted input.
class Solution:
    def merge(self, intervals: list[list[int]]) -> list[list[int]]:
        merged: list[list[int]] = []
        for start, end in intervals:
            if merged and start <= merged[-1][1] and merged[-1][0] <= end:
                merged[-1] = [min(start, merged[-1][0]), max(end, merged[-1][1])]
            else:
                merged.append([start, end])
        return sorted(merged)
