# Wrong: compares the string as it is, including case, spaces, and punctuation.
class Solution:
    def is_palindrome(self, s: str) -> bool:
        return s == s[::-1]
