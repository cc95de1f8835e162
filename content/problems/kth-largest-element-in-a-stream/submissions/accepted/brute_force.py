class KthLargest:
    def __init__(self, k: int, nums: list[int]):
        self._k = k
        self._values = nums.copy()

    def add(self, val: int) -> int:
        self._values.append(val)
        self._values.sort()
        return self._values[-self._k]
