from functools import cache
from math import inf


class Solution:
    def find_min_arrow_shots(self, points: list[list[int]]) -> int:
        def has_balloon_between(left: float, right: float) -> bool:
            return any(left < start and end < right for start, end in points)

        @cache
        def fewest_after(last: float) -> int:
            if not has_balloon_between(last, inf):
                return 0
            # Try the end of every balloon as the position of the next arrow.
            return 1 + min(
                fewest_after(end)
                for _, end in points
                if end > last and not has_balloon_between(last, end)
            )

        return fewest_after(-inf)
