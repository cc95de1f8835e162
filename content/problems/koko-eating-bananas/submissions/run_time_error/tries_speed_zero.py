# Wrong: tries a speed of 0 and divides by it.
from math import ceil


class Solution:
    def min_eating_speed(self, piles: list[int], h: int) -> int:
        low, high = 0, max(piles)
        best = high
        while low <= high:
            speed = (low + high) // 2
            hours = sum(ceil(pile / speed) for pile in piles)
            if hours <= h:
                best = speed
                high = speed - 1
            else:
                low = speed + 1
        return best
