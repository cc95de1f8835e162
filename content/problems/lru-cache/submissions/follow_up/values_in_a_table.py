from collections import OrderedDict


# Stores the values in a table for keys up to 10,000.
class LRUCache:
    def __init__(self, capacity: int):
        self.capacity = capacity
        self.values = [-1] * 10_001
        self.order = OrderedDict()

    def get(self, key: int) -> int:
        if self.values[key] != -1:
            self.order.move_to_end(key)
        return self.values[key]

    def put(self, key: int, value: int) -> None:
        self.values[key] = value
        self.order[key] = None
        self.order.move_to_end(key)
        if len(self.order) > self.capacity:
            self.values[self.order.popitem(last=False)[0]] = -1
