from functools import reduce
from operator import xor


class Solution:
    def single_number(self, nums: list[int]) -> int:
        return reduce(xor, nums)  # equal values cancel each other out
