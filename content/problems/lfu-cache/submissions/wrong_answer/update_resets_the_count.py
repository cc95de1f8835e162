# Wrong: resets a key's use count when `put` updates it.
class LFUCache:
    def __init__(self, capacity: int) -> None:
        self.capacity = capacity
        self.values = {}
        self.counts = {}

    def get(self, key: int) -> int:
        if key in self.values:
            self.counts[key] = self.counts.pop(key) + 1
        return self.values.get(key, -1)

    def put(self, key: int, value: int) -> None:
        if key not in self.values and len(self.values) == self.capacity:
            victim = min(self.counts, key=lambda other: self.counts[other])
            del self.values[victim], self.counts[victim]
        self.values[key] = value
        self.counts.pop(key, None)
        self.counts[key] = 1
