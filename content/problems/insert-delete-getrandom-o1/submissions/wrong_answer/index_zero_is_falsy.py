# Wrong: treats the value stored at index 0 as missing, so it inserts a duplicate.
import random


class RandomizedSet:
    def __init__(self):
        self.values = []
        self.indices = {}

    def insert(self, val: int) -> bool:
        if self.indices.get(val):
            return False
        self.indices[val] = len(self.values)
        self.values.append(val)
        return True

    def remove(self, val: int) -> bool:
        if val not in self.indices:
            return False
        gap = self.indices[val]
        last = self.values[-1]
        self.values[gap] = last
        self.indices[last] = gap
        self.values.pop()
        del self.indices[val]
        return True

    def get_random(self) -> int:
        return random.choice(self.values)
