# Wrong: returns `false` for a string without letters or digits.
class Solution:
    def is_palindrome(self, s: str) -> bool:
        cleaned = [char for char in s.lower() if char.isalnum()]
        return bool(cleaned) and cleaned == cleaned[::-1]
