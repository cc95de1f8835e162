class NumArray:
    def __init__(self, nums: list[int]):
        self._nums = nums

    def sum_range(self, left: int, right: int) -> int:
        return sum(self._nums[i] for i in range(left, right + 1))
