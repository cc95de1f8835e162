# Wrong: mistakes a value of -1 for the end of the list.
class NestedIterator:
    def __init__(self, nested_list: list[NestedInteger]):
        self.stack = [iter(nested_list)]
        self.upcoming = self._advance()

    def has_next(self) -> bool:
        return self.upcoming != -1

    def next(self) -> int:
        value = self.upcoming
        self.upcoming = self._advance()
        return value

    def _advance(self):
        while self.stack:
            element = next(self.stack[-1], None)
            if element is None:
                self.stack.pop()
            elif element.is_integer():
                return element.get_integer()
            else:
                self.stack.append(iter(element.get_list()))
        return -1
