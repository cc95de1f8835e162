# Wrong: never leaves a value in its original position.
import random


class Solution:
    def __init__(self, nums: list[int]):
        self.original = nums.copy()

    def reset(self) -> list[int]:
        return self.original.copy()

    def shuffle(self) -> list[int]:
        values = self.original.copy()
        for i in range(len(values) - 1):
            j = random.randrange(i + 1, len(values))
            values[i], values[j] = values[j], values[i]
        return values
