# Wrong: squares each power of 5 to get the next one, so it jumps from 25 to 625.
class Solution:
    def trailing_zeroes(self, n: int) -> int:
        zeros, power = 0, 5
        while power <= n:
            zeros += n // power
            power *= power
        return zeros
