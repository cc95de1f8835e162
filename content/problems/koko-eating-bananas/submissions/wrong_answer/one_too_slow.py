# Wrong: returns one less than the minimum speed.
from math import ceil


class Solution:
    def min_eating_speed(self, piles: list[int], h: int) -> int:
        low, high = 1, max(piles)
        while low <= high:
            speed = (low + high) // 2
            hours = sum(ceil(pile / speed) for pile in piles)
            if hours <= h:
                high = speed - 1
            else:
                low = speed + 1
        return high
