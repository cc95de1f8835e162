class DetectSquares:
    def __init__(self):
        self._points: list[list[int]] = []

    def add(self, point: list[int]) -> None:
        self._points.append(point)

    def count(self, point: list[int]) -> int:
        x, y = point
        squares = 0
        for ax, ay in self._points:
            if ay != y or ax == x:
                continue
            for bx, by in self._points:
                if bx == x and abs(by - y) == abs(ax - x):
                    squares += self._points.count([ax, by])
        return squares
