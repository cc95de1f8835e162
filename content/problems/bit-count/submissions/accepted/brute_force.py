class Solution:
    def hamming_weight(self, n: int) -> int:
        unsigned = n % 2**64  # two's complement, if n is negative
        return sum(digit == "1" for digit in format(unsigned, "b"))
