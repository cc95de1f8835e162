# Wrong: checks for overlap with the previous interval instead of the merged one, which may extend
# further.
class Solution:
    def merge(self, intervals: list[list[int]]) -> list[list[int]]:
        intervals.sort()
        merged: list[list[int]] = []
        for i, (start, end) in enumerate(intervals):
            if i > 0 and start <= intervals[i - 1][1]:
                merged[-1][1] = max(merged[-1][1], end)
            else:
                merged.append([start, end])
        return merged
