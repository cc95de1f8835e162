# Wrong: starts a break when a short meeting ends, though a longer one is still running.
class Solution:
    def longest_break(self, meetings: list[list[int]]) -> int:
        meetings.sort(key=lambda meeting: meeting[0])
        busy_until = meetings[0][0]
        longest = 0
        for start, end in meetings:
            longest = max(longest, start - busy_until)
            busy_until = end
        return longest
