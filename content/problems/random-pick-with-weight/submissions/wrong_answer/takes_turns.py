# Wrong: cycles through the indices in a fixed order instead of picking at random.
from bisect import bisect_right
from itertools import accumulate


class Solution:
    def __init__(self, w: list[int]):
        self.prefix_sums = list(accumulate(w))
        self.calls = 0

    def pick_index(self) -> int:
        self.calls += 1
        ticket = self.calls % self.prefix_sums[-1]
        return bisect_right(self.prefix_sums, ticket)
