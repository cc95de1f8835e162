# Wrong: checks for overflow against the unsigned 32-bit limit instead of the signed one.
class Solution:
    def reverse(self, x: int) -> int:
        rest, result = abs(x), 0
        while rest:
            if result > (2**32 - 1) // 10:
                return 0
            rest, digit = divmod(rest, 10)
            result = result * 10 + digit
        return -result if x < 0 else result
