# Wrong: counts the time before the first meeting as a break.
class Solution:
    def longest_break(self, meetings: list[list[int]]) -> int:
        meetings.sort(key=lambda meeting: meeting[0])
        busy_until = 0
        longest = 0
        for start, end in meetings:
            longest = max(longest, start - busy_until)
            busy_until = max(busy_until, end)
        return longest
