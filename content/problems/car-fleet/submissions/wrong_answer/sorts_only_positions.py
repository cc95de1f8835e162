# Wrong: sorts the positions without their speeds.
class Solution:
    def car_fleet(self, target: int, position: list[int], speed: list[int]) -> int:
        fleets = 0
        latest = 0.0
        for start, kmh in zip(sorted(position, reverse=True), speed):
            hours = (target - start) / kmh
            if hours > latest:
                fleets += 1
                latest = hours
        return fleets
