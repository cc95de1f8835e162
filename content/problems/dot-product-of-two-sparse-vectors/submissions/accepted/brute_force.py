class SparseVector:
    """Stores and multiplies every entry, including the zeros."""

    def __init__(self, nums: list[int]):
        self._nums = nums

    def dot_product(self, vec: "SparseVector") -> int:
        return sum(a * b for a, b in zip(self._nums, vec._nums))
