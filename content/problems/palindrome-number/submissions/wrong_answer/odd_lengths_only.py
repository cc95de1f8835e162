# Wrong: rejects palindromes with an even number of digits.
class Solution:
    def is_palindrome(self, x: int) -> bool:
        if x < 0 or (x % 10 == 0 and x != 0):
            return False
        tail = 0  # the removed digits, reversed
        while x > tail:
            tail = tail * 10 + x % 10
            x //= 10
        return x == tail // 10
