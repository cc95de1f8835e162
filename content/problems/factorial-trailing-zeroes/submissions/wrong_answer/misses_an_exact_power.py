# Wrong: misses one factor of 5 when `n` is a power of 5.
class Solution:
    def trailing_zeroes(self, n: int) -> int:
        zeros, power = 0, 5
        while power < n:
            zeros += n // power
            power *= 5
        return zeros
