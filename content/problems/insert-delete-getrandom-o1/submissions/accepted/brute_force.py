import random


class RandomizedSet:
    def __init__(self):
        self._values: set[int] = set()

    def insert(self, val: int) -> bool:
        is_new = val not in self._values
        self._values.add(val)
        return is_new

    def remove(self, val: int) -> bool:
        was_present = val in self._values
        self._values.discard(val)
        return was_present

    def get_random(self) -> int:
        return random.choice(list(self._values))  # copies the whole set
