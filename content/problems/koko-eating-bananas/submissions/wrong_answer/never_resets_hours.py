# Wrong: doesn't reset the total hours before it tries another speed.
from math import ceil


class Solution:
    def min_eating_speed(self, piles: list[int], h: int) -> int:
        low, high = 1, max(piles)
        best = high
        hours = 0
        while low <= high:
            speed = (low + high) // 2
            hours += sum(ceil(pile / speed) for pile in piles)
            if hours <= h:
                best = speed
                high = speed - 1
            else:
                low = speed + 1
        return best
