# Follow-up: starts as if an interval had ended at -50,000.
class Solution:
    def erase_overlap_intervals(self, intervals: list[list[int]]) -> int:
        removed, last_end = 0, -50_000
        for start, end in sorted(intervals, key=lambda interval: interval[1]):
            if start >= last_end:
                last_end = end
            else:
                removed += 1
        return removed
