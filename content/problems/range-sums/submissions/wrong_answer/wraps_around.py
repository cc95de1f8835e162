from itertools import accumulate


# Wrong: subtracts the sum of the whole array when `left` is 0.
class NumArray:
    def __init__(self, nums: list[int]):
        self._totals = list(accumulate(nums))

    def sum_range(self, left: int, right: int) -> int:
        return self._totals[right] - self._totals[left - 1]
