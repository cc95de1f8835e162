# Wrong: misses the highest 1 bit.
class Solution:
    def hamming_weight(self, n: int) -> int:
        count = 0
        while n > 1:
            count += n & 1
            n >>= 1
        return count
