# Wrong: gives index 0 one extra unit of weight.
import random
from bisect import bisect_left
from itertools import accumulate


class Solution:
    def __init__(self, w: list[int]):
        self.prefix_sums = list(accumulate(w))

    def pick_index(self) -> int:
        ticket = random.randint(0, self.prefix_sums[-1])
        return bisect_left(self.prefix_sums, ticket)
