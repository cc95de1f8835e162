# Wrong: advances to the next nonzero entry in both vectors even when the indices differ.
class SparseVector:
    def __init__(self, nums):
        self.entries = [(index, value) for index, value in enumerate(nums) if value != 0]

    def dot_product(self, vec):
        return sum(a * b for (i, a), (j, b) in zip(self.entries, vec.entries) if i == j)
