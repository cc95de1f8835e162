# Wrong: uses `^` to square the coordinates, but that operator is XOR.
class Solution:
    def k_closest(self, points: list[list[int]], k: int) -> list[list[int]]:
        ranked = sorted((x ^ 2 + y ^ 2, x, y) for x, y in points)
        return [[x, y] for _, x, y in ranked[:k]]
