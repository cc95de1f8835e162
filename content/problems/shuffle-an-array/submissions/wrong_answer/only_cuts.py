# Wrong: only rotates the array, so most orders never come up.
import random


class Solution:
    def __init__(self, nums):
        self.original = nums

    def reset(self):
        return self.original

    def shuffle(self):
        cut = random.randrange(len(self.original))
        return self.original[cut:] + self.original[:cut]
