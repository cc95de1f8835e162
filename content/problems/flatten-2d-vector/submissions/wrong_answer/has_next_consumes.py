# Wrong: loses a value when `hasNext` is called twice in a row.
class Vector2D:
    def __init__(self, vec: list[list[int]]) -> None:
        self._values = (value for row in vec for value in row)
        self._peeked = None

    def next(self) -> int:
        value, self._peeked = self._peeked, None
        return next(self._values, 0) if value is None else value

    def has_next(self) -> bool:
        self._peeked = next(self._values, None)
        return self._peeked is not None
