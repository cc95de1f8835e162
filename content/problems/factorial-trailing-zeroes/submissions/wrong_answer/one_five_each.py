# Wrong: counts only one factor of 5 in multiples of 25.
class Solution:
    def trailing_zeroes(self, n: int) -> int:
        return n // 5
