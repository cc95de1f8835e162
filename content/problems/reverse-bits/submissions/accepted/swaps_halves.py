class Solution:
    def reverse_bits(self, n: int) -> int:
        n = n >> 16 | (n & 0x0000_FFFF) << 16
        n = n >> 8 & 0x00FF_00FF | (n & 0x00FF_00FF) << 8
        n = n >> 4 & 0x0F0F_0F0F | (n & 0x0F0F_0F0F) << 4
        n = n >> 2 & 0x3333_3333 | (n & 0x3333_3333) << 2
        return n >> 1 & 0x5555_5555 | (n & 0x5555_5555) << 1
