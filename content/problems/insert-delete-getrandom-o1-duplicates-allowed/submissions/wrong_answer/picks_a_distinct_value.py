# Wrong: makes every distinct value equally likely, no matter how many copies it has.
import random


class RandomizedCollection:
    def __init__(self):
        self.values = []
        self.indices = {}

    def insert(self, val: int) -> bool:
        self.indices.setdefault(val, set()).add(len(self.values))
        self.values.append(val)
        return len(self.indices[val]) == 1

    def remove(self, val: int) -> bool:
        if val not in self.indices:
            return False
        gap = self.indices[val].pop()
        last = self.values[-1]
        self.values[gap] = last
        self.values.pop()
        self.indices[last].add(gap)
        self.indices[last].remove(len(self.values))
        if not self.indices[val]:
            del self.indices[val]
        return True

    def get_random(self) -> int:
        return random.choice(list(self.indices))
