# Wrong: rounds arrival times up to whole hours.
from math import ceil


class Solution:
    def car_fleet(self, target: int, position: list[int], speed: list[int]) -> int:
        fleets = 0
        latest = 0.0
        for start, kmh in sorted(zip(position, speed), reverse=True):
            hours = ceil((target - start) / kmh)
            if hours > latest:
                fleets += 1
                latest = hours
        return fleets
