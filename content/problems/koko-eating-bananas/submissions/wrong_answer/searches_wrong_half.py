# Wrong: tries faster speeds when one works, and slower speeds when it doesn't.
from math import ceil


class Solution:
    def min_eating_speed(self, piles: list[int], h: int) -> int:
        low, high = 1, max(piles)
        best = high
        while low <= high:
            speed = (low + high) // 2
            hours = sum(ceil(pile / speed) for pile in piles)
            if hours <= h:
                best = speed
                low = speed + 1
            else:
                high = speed - 1
        return best
