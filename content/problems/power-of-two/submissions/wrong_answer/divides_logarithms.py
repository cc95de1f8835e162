import math


# Wrong: relies on floating-point logarithms, whose rounding errors make it reject 2²⁹.
class Solution:
    def is_power_of_two(self, n: int) -> bool:
        return n > 0 and (math.log(n) / math.log(2)).is_integer()
