from collections import Counter


class Solution:
    def longest_palindrome(self, s: str) -> int:
        paired = sum(count // 2 * 2 for count in Counter(s).values())
        # Any letter that's left over goes in the middle.
        return paired + 1 if paired < len(s) else paired
