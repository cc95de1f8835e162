# Wrong: goes through the meetings in the order of the array instead of in order of time.
class Solution:
    def longest_break(self, meetings: list[list[int]]) -> int:
        busy_until = meetings[0][0]
        longest = 0
        for start, end in meetings:
            longest = max(longest, start - busy_until)
            busy_until = max(busy_until, end)
        return longest
