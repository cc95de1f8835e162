# Flips a flag for each value in a table from -30,000 to 30,000.
class Solution:
    def single_number(self, nums: list[int]) -> int:
        is_open = bytearray(60_001)
        for number in nums:
            is_open[number + 30_000] ^= 1
        return is_open.index(1) - 30_000
