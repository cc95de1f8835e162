# Wrong: misses a palindrome that consists of the first two letters.
class Solution:
    def longest_palindrome(self, s: str) -> str:
        longest = s[0]
        for center in range(1, len(s)):
            for left, right in ((center, center), (center, center + 1)):
                while left >= 0 and right < len(s) and s[left] == s[right]:
                    left -= 1
                    right += 1
                if right - left - 1 > len(longest):
                    longest = s[left + 1 : right]
        return longest
