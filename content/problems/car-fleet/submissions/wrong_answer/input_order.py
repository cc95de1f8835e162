# Wrong: processes the cars in input order instead of sorting them by position.
class Solution:
    def car_fleet(self, target: int, position: list[int], speed: list[int]) -> int:
        fleets = 0
        latest = 0.0
        for start, kmh in zip(position, speed):
            hours = (target - start) / kmh
            if hours > latest:
                fleets += 1
                latest = hours
        return fleets
