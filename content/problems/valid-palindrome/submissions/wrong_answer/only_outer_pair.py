# Wrong: compares only the first and last letter or digit.
class Solution:
    def is_palindrome(self, s: str) -> bool:
        cleaned = [char for char in s.lower() if char.isalnum()]
        return cleaned[:1] == cleaned[-1:]
