import heapq


# Follow-up: puts the first meeting into a room without checking that there is one.
class Solution:
    def min_meeting_rooms(self, intervals: list[list[int]]) -> int:
        intervals.sort()
        ends = [intervals[0][1]]
        for start, end in intervals[1:]:
            if ends[0] <= start:
                heapq.heappop(ends)
            heapq.heappush(ends, end)
        return len(ends)
