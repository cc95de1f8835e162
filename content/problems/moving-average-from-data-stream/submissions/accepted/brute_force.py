class MovingAverage:
    def __init__(self, size: int):
        self._size = size
        self._values: list[int] = []

    def next(self, val: int) -> float:
        self._values.append(val)
        window = self._values[-self._size :]
        return sum(window) / len(window)
