# Wrong: skips spaces, but not punctuation.
class Solution:
    def is_palindrome(self, s: str) -> bool:
        cleaned = [char for char in s.lower() if char != " "]
        return cleaned == cleaned[::-1]
