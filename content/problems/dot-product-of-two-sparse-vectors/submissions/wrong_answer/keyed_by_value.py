# Wrong: keeps only the last occurrence of each value in the first vector.
class SparseVector:
    def __init__(self, nums):
        self.nums = nums
        self.indices = {value: index for index, value in enumerate(nums) if value != 0}

    def dot_product(self, vec):
        return sum(value * vec.nums[index] for value, index in self.indices.items())
