# Wrong: can still pick a removed copy as long as another copy of that value remains.
import random
from collections import Counter


class RandomizedCollection:
    def __init__(self):
        self.values = []
        self.counts = Counter()

    def insert(self, val):
        self.values.append(val)
        self.counts[val] += 1
        return self.counts[val] == 1

    def remove(self, val):
        if self.counts[val] == 0:
            return False
        self.counts[val] -= 1
        return True

    def get_random(self):
        while True:
            value = random.choice(self.values)
            if self.counts[value] > 0:
                return value
