import math


# Wrong: the quotient for 2 to the power of 29 is 29.000000000000004.
class Solution:
    def is_power_of_two(self, n: int) -> bool:
        return n > 0 and (math.log(n) / math.log(2)).is_integer()
