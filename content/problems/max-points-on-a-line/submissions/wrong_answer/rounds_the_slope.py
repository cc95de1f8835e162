# Wrong: rounds slopes, so it treats nearly equal ones as equal.
from collections import Counter


class Solution:
    def max_points(self, points: list[list[int]]) -> int:
        best = 0
        for i, (ax, ay) in enumerate(points):
            slopes = Counter(round((y - ay) / (x - ax), 7) if x != ax else None for x, y in points[i + 1:])
            best = max(best, max(slopes.values(), default=0))
        return best + 1
