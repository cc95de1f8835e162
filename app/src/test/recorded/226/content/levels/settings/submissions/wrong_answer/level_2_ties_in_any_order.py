# Leaves ties in the order in which the values turn up.
from collections import Counter


class Settings:
    def __init__(self):
        self.values = {}

    def assign(self, key, value):
        old = self.lookup(key)
        self.values[key] = value
        return old

    def lookup(self, key):
        return self.values.get(key, "")

    def unset(self, key):
        return self.values.pop(key, None) is not None

    def count_with(self, value):
        return Counter(self.values.values())[value]

    def common_values(self, limit):
        return [f"{value}:{n}" for value, n in Counter(self.values.values()).most_common(limit)]

    def replace_value(self, value, replacement):
        keys = [key for key, old in self.values.items() if old == value]
        self.values.update(dict.fromkeys(keys, replacement))
        return len(keys)
