# Wrong: loses the original order, so `reset` can't restore it.
import random


class Solution:
    def __init__(self, nums: list[int]):
        self.original = nums.copy()

    def reset(self) -> list[int]:
        return self.original.copy()

    def shuffle(self) -> list[int]:
        values = self.original
        for i in range(len(values) - 1):
            j = random.randrange(i, len(values))
            values[i], values[j] = values[j], values[i]
        return values
