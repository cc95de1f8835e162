# Wrong: skips uppercase letters instead of converting them.
class Solution:
    def is_palindrome(self, s: str) -> bool:
        cleaned = [char for char in s if char.islower() or char.isdigit()]
        return cleaned == cleaned[::-1]
