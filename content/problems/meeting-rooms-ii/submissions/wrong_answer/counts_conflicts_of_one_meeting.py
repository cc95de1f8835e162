# Wrong: counts all the meetings that overlap one meeting, although they may not overlap each other.
class Solution:
    def min_meeting_rooms(self, intervals: list[list[int]]) -> int:
        return max(
            (
                sum(other[0] < end and start < other[1] for other in intervals)
                for start, end in intervals
            ),
            default=0,
        )
