# Wrong: treats opposite directions from a point as two different lines.
from collections import Counter
from math import gcd


class Solution:
    def max_points(self, points: list[list[int]]) -> int:
        best = 0
        for i, (ax, ay) in enumerate(points):
            counts = Counter()
            for x, y in points[i + 1:]:
                divisor = gcd(x - ax, y - ay)
                counts[(x - ax) // divisor, (y - ay) // divisor] += 1
            best = max(best, max(counts.values(), default=0))
        return best + 1
