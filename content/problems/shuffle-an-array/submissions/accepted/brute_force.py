import random


class Solution:
    def __init__(self, nums: list[int]):
        self._original = nums.copy()

    def reset(self) -> list[int]:
        return self._original.copy()

    def shuffle(self) -> list[int]:
        remaining = self._original.copy()
        values = []
        while remaining:
            values.append(remaining.pop(random.randrange(len(remaining))))
        return values
