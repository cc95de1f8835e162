# Wrong: treats uppercase and lowercase letters as different.
class Solution:
    def is_palindrome(self, s: str) -> bool:
        cleaned = [char for char in s if char.isalnum()]
        return cleaned == cleaned[::-1]
