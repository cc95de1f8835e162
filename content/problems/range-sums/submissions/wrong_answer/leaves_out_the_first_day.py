from itertools import accumulate


# Wrong: leaves out the value at index `left`.
class NumArray:
    def __init__(self, nums: list[int]):
        self._totals = list(accumulate(nums))

    def sum_range(self, left: int, right: int) -> int:
        return self._totals[right] - self._totals[left]
