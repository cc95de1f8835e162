from itertools import combinations


class Solution:
    def can_attend_meetings(self, intervals: list[list[int]]) -> bool:
        for (start, end), (other_start, other_end) in combinations(intervals, 2):
            if start < other_end and other_start < end:
                return False
        return True
