# Wrong: starts a new fleet when a car would arrive earlier than the one ahead, instead of later.
from math import inf


class Solution:
    def car_fleet(self, target: int, position: list[int], speed: list[int]) -> int:
        fleets = 0
        ahead = inf
        for start, kmh in sorted(zip(position, speed), reverse=True):
            hours = (target - start) / kmh
            if hours < ahead:
                fleets += 1
                ahead = hours
        return fleets
