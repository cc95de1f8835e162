from math import factorial


class Solution:
    def trailing_zeroes(self, n: int) -> int:
        product = factorial(n)
        zeros = 0
        while product % 10 == 0:
            product //= 10
            zeros += 1
        return zeros
