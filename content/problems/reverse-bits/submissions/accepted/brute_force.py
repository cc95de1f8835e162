class Solution:
    def reverse_bits(self, n: int) -> int:
        padded = f"{n:032b}"
        return int(padded[::-1], 2)
