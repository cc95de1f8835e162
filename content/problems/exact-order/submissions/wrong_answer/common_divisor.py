# Wrong: accepts any order that's a multiple of the sizes' greatest common divisor.
from math import gcd


class Solution:
    def can_fill(self, packs: list[int], order: int) -> bool:
        return order % gcd(*packs) == 0
