class Solution:
    def is_palindrome(self, x: int) -> bool:
        text = str(x)
        return text == text[::-1]
