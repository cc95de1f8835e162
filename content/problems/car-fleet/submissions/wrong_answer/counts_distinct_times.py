# Wrong: merges cars only if they'd arrive at exactly the same time.
class Solution:
    def car_fleet(self, target: int, position: list[int], speed: list[int]) -> int:
        return len({(target - start) / kmh for start, kmh in zip(position, speed)})
