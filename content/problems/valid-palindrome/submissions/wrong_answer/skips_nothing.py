# Wrong: compares spaces and punctuation, too.
class Solution:
    def is_palindrome(self, s: str) -> bool:
        cleaned = s.lower()
        return cleaned == cleaned[::-1]
