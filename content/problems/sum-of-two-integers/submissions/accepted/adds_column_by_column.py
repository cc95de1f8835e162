BITS = 0xFFFFFFFF
LARGEST = 0x7FFFFFFF


class Solution:
    def get_sum(self, a: int, b: int) -> int:
        total = 0
        carry = 0
        for position in range(32):
            column = 1 << position
            x, y = a & column, b & column
            total |= x ^ y ^ carry
            carry = (x & y | x & carry | y & carry) << 1
        return total if total <= LARGEST else ~(total ^ BITS)  # the same 32 bits, signed
