# Wrong: ignores digits.
class Solution:
    def is_palindrome(self, s: str) -> bool:
        cleaned = [char for char in s.lower() if char.isalpha()]
        return cleaned == cleaned[::-1]
