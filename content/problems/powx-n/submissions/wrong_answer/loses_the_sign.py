import math


# Wrong: drops the minus sign when `x` is negative and `n` is odd.
class Solution:
    def my_pow(self, x: float, n: int) -> float:
        return math.exp(n * math.log(abs(x))) if x else 0.0
