# Reads the first character without checking that there is one.
class Solution:
    def is_palindrome(self, text: str) -> bool:
        left, right = 0, len(text) - 1
        while True:
            if not text[left].isalnum():
                left += 1
            elif not text[right].isalnum():
                right -= 1
            elif text[left].lower() != text[right].lower():
                return False
            else:
                left, right = left + 1, right - 1
            if left >= right:
                return True
