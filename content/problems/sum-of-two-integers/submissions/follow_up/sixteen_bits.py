# Follow-up: keeps only 16 bits, which is enough for numbers up to 1,000.
BITS = 0xFFFF
LARGEST = 0x7FFF


class Solution:
    def get_sum(self, a: int, b: int) -> int:
        a &= BITS  # a negative int has infinitely many leading ones
        b &= BITS
        while b:
            a, b = a ^ b, (a & b) << 1 & BITS
        return a if a <= LARGEST else ~(a ^ BITS)  # the same 16 bits as a signed number
