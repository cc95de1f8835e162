class Solution:
    def count_bits(self, n: int) -> list[int]:
        counts = [0] * (n + 1)
        for i in range(n + 1):
            for bit in range(i.bit_length()):
                counts[i] += i >> bit & 1
        return counts
