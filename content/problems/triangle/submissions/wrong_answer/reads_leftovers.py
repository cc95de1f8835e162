# Wrong: also considers paths that start below the top, on the triangle's right edge.
class Solution:
    def minimum_total(self, triangle: list[list[int]]) -> int:
        best = [0] * (len(triangle) + 1)
        for row in reversed(triangle):
            for j, value in enumerate(row):
                best[j] = value + min(best[j], best[j + 1])
        return min(best[:-1])
