# Wrong: advances past the entry with the smaller value instead of the one with the smaller index.
class SparseVector:
    def __init__(self, nums: list[int]):
        self.entries = [(index, value) for index, value in enumerate(nums) if value != 0]

    def dot_product(self, vec: "SparseVector") -> int:
        total = 0
        i = j = 0
        while i < len(self.entries) and j < len(vec.entries):
            my_index, my_value = self.entries[i]
            their_index, their_value = vec.entries[j]
            if my_index == their_index:
                total += my_value * their_value
                i += 1
            elif my_value < their_value:
                i += 1
            else:
                j += 1
        return total
