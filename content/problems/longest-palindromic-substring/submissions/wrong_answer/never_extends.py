# Wrong: never extends a palindrome beyond three letters.
class Solution:
    def longest_palindrome(self, s: str) -> str:
        longest = ""
        for start in reversed(range(len(s))):
            for end in range(start, min(start + 3, len(s))):
                if s[start] == s[end] and end - start + 1 > len(longest):
                    longest = s[start : end + 1]
        return longest
