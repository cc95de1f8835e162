# Wrong: returns the larger position first.
class Solution:
    def two_sum(self, numbers: list[int], target: int) -> list[int]:
        positions: dict[int, int] = {}
        for position, number in enumerate(numbers, 1):
            if target - number in positions:
                return [position, positions[target - number]]
            positions[number] = position
        return []
