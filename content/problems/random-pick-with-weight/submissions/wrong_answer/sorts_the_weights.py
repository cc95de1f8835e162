# Wrong: sorts the weights, so they no longer match their indices.
import random
from bisect import bisect_right
from itertools import accumulate


class Solution:
    def __init__(self, w: list[int]):
        self.prefix_sums = list(accumulate(sorted(w)))

    def pick_index(self) -> int:
        ticket = random.randrange(self.prefix_sums[-1])
        return bisect_right(self.prefix_sums, ticket)
