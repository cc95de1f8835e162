# Wrong: only compares meetings that are adjacent in the unsorted input.
class Solution:
    def can_attend_meetings(self, intervals: list[list[int]]) -> bool:
        for (start, end), (next_start, next_end) in zip(intervals, intervals[1:]):
            if start < next_end and next_start < end:
                return False
        return True
