# Wrong: misses palindromes of odd length.
class Solution:
    def longest_palindrome(self, s: str) -> str:
        longest = ""
        for center in range(len(s)):
            for left, right in [(center, center + 1)]:
                while left >= 0 and right < len(s) and s[left] == s[right]:
                    left -= 1
                    right += 1
                if right - left - 1 > len(longest):
                    longest = s[left + 1 : right]
        return longest
