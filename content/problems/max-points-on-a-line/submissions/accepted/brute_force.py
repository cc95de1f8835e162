from itertools import combinations


class Solution:
    def max_points(self, points: list[list[int]]) -> int:
        """Counts the points on the line through each pair."""
        best = 1
        for (ax, ay), (bx, by) in combinations(points, 2):
            count = sum((bx - ax) * (y - ay) == (by - ay) * (x - ax) for x, y in points)
            best = max(best, count)
        return best
