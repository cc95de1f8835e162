# Wrong: counts all of a number's binary digits instead of just the 1 bits.
class Solution:
    def count_bits(self, n: int) -> list[int]:
        return [i.bit_length() for i in range(n + 1)]
