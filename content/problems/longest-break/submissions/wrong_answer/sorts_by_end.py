# Wrong: counts a gap between two meetings as a break, though a longer meeting covers some or all of it.
class Solution:
    def longest_break(self, meetings: list[list[int]]) -> int:
        meetings.sort(key=lambda meeting: meeting[1])
        busy_until = meetings[0][0]
        longest = 0
        for start, end in meetings:
            longest = max(longest, start - busy_until)
            busy_until = max(busy_until, end)
        return longest
