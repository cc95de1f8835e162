from collections import deque


class NestedIterator:
    def __init__(self, nested_list: list[NestedInteger]):
        self._values: deque[int] = deque()
        self._flatten(nested_list)

    def has_next(self) -> bool:
        return bool(self._values)

    def next(self) -> int:
        return self._values.popleft()

    def _flatten(self, elements: list[NestedInteger]) -> None:
        for element in elements:
            if element.is_integer():
                self._values.append(element.get_integer())
            else:
                self._flatten(element.get_list())
