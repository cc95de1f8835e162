# Wrong: skips spaces, but doesn't ignore case or punctuation.
class Solution:
    def is_palindrome(self, s: str) -> bool:
        cleaned = [char for char in s if char != " "]
        return cleaned == cleaned[::-1]
