# Wrong: adds up all breaks instead of returning the longest.
class Solution:
    def longest_break(self, meetings: list[list[int]]) -> int:
        meetings.sort(key=lambda meeting: meeting[0])
        busy_until = meetings[0][0]
        longest = 0
        for start, end in meetings:
            longest += max(0, start - busy_until)
            busy_until = max(busy_until, end)
        return longest
