# Wrong: only checks whether there's enough time in total, not whether any two meetings overlap.
class Solution:
    def can_attend_meetings(self, intervals: list[list[int]]) -> bool:
        if not intervals:
            return True
        first = min(start for start, _ in intervals)
        last = max(end for _, end in intervals)
        return sum(end - start for start, end in intervals) <= last - first
