class Solution:
    def longest_break(self, meetings: list[list[int]]) -> int:
        """For each meeting, searches for the latest end among those that started earlier."""
        longest = 0
        for start, _ in meetings:
            ends = (end for other_start, end in meetings if other_start < start)
            longest = max(longest, start - max(ends, default=start))
        return longest
