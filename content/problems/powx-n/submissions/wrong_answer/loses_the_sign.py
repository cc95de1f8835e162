import math


# Wrong: the logarithm needs a positive number, and the sign never comes back.
class Solution:
    def my_pow(self, x: float, n: int) -> float:
        return math.exp(n * math.log(abs(x))) if x else 0.0
