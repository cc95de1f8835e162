# Wrong: returns `false` when you insert a value again after removing all its copies.
import random


class RandomizedCollection:
    def __init__(self):
        self.values = []
        self.indices = {}

    def insert(self, val: int) -> bool:
        is_new = val not in self.indices
        self.indices.setdefault(val, set()).add(len(self.values))
        self.values.append(val)
        return is_new

    def remove(self, val: int) -> bool:
        if not self.indices.get(val):
            return False
        gap = self.indices[val].pop()
        last = self.values[-1]
        self.values[gap] = last
        self.values.pop()
        self.indices[last].add(gap)
        self.indices[last].remove(len(self.values))
        return True

    def get_random(self) -> int:
        return random.choice(self.values)
