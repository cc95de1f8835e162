# Wrong: uses the Manhattan distance instead of the straight-line distance.
class Solution:
    def k_closest(self, points: list[list[int]], k: int) -> list[list[int]]:
        return sorted(points, key=lambda point: abs(point[0]) + abs(point[1]))[:k]
