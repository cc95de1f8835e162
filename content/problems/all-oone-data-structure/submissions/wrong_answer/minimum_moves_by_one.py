from collections import defaultdict


# Wrong: assumes the lowest count rises by at most 1 when a key is removed.
class AllOne:
    def __init__(self):
        self.counts, self.keys = defaultdict(int), defaultdict(set)
        self.low, self.high = 1, 1

    def move(self, key, change):
        self.keys[self.counts[key]].discard(key)
        self.counts[key] += change
        if count := self.counts[key]:
            self.keys[count].add(key)
            self.low, self.high = min(self.low, count), max(self.high, count)
        if not self.keys[self.low]:
            self.low += 1
        if not self.keys[self.high]:
            self.high -= 1

    def inc(self, key):
        self.move(key, 1)

    def dec(self, key):
        self.move(key, -1)

    def get_max_key(self):
        return next(iter(self.keys[self.high]), "")

    def get_min_key(self):
        return next(iter(self.keys[self.low]), "")
