import random


class RandomizedCollection:
    """Searches a list of all copies."""

    def __init__(self):
        self._values: list[int] = []

    def insert(self, val: int) -> bool:
        is_new = val not in self._values
        self._values.append(val)
        return is_new

    def remove(self, val: int) -> bool:
        if val not in self._values:
            return False
        self._values.remove(val)
        return True

    def get_random(self) -> int:
        return random.choice(self._values)
