# Wrong: returns the integers by nesting level instead of from left to right.
class NestedIterator:
    def __init__(self, nested_list: list[NestedInteger]):
        self.queue = [iter(nested_list)]
        self.upcoming = self._advance()

    def has_next(self) -> bool:
        return self.upcoming is not None

    def next(self) -> int:
        value = self.upcoming
        self.upcoming = self._advance()
        return value

    def _advance(self):
        while self.queue:
            element = next(self.queue[0], None)
            if element is None:
                self.queue.pop(0)
            elif element.is_integer():
                return element.get_integer()
            else:
                self.queue.append(iter(element.get_list()))
        return None
