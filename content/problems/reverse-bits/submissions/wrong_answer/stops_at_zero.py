# Wrong: ignores the leading zeros of `n`, which should become trailing zeros.
class Solution:
    def reverse_bits(self, n: int) -> int:
        reversed_bits = 0
        while n:
            reversed_bits = reversed_bits << 1 | n & 1
            n >>= 1
        return reversed_bits
