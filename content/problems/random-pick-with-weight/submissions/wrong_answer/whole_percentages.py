# Wrong: rounds probabilities down to whole percentages, so it never picks an index with a tiny
# weight.
import random
from bisect import bisect_right
from itertools import accumulate


class Solution:
    def __init__(self, w: list[int]):
        total = sum(w)
        self.prefix_sums = list(accumulate(100 * weight // total for weight in w))

    def pick_index(self) -> int:
        ticket = random.randrange(self.prefix_sums[-1])
        return bisect_right(self.prefix_sums, ticket)
