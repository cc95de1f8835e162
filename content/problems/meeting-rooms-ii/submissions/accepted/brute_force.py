class Solution:
    def min_meeting_rooms(self, intervals: list[list[int]]) -> int:
        rooms = 0
        for time, _ in intervals:
            running = sum(start <= time < end for start, end in intervals)
            rooms = max(rooms, running)
        return rooms
