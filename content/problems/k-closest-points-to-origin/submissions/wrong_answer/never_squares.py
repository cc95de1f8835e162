# Wrong: adds the coordinates without squaring them.
class Solution:
    def k_closest(self, points: list[list[int]], k: int) -> list[list[int]]:
        ranked = sorted((x + y, x, y) for x, y in points)
        return [[x, y] for _, x, y in ranked[:k]]
