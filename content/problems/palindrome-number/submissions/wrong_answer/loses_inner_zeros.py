# Wrong: loses the zeros that follow the first digit when it removes that digit.
class Solution:
    def is_palindrome(self, x):
        while x >= 10:
            power = 10 ** (len(str(x)) - 1)
            if x // power != x % 10:
                return False
            x = x % power // 10
        return x >= 0
