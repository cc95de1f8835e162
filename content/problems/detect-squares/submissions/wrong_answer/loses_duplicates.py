# Wrong: counts a point only once, even if it was added several times.
from collections import Counter


class DetectSquares:
    def __init__(self) -> None:
        self._copies: Counter[tuple[int, int]] = Counter()

    def add(self, point: list[int]) -> None:
        self._copies[point[0], point[1]] = 1

    def count(self, point: list[int]) -> int:
        x, y = point
        squares = 0
        for (far_x, far_y), copies in self._copies.items():
            if far_x != x and abs(far_x - x) == abs(far_y - y):
                squares += copies * self._copies[far_x, y] * self._copies[x, far_y]
        return squares
