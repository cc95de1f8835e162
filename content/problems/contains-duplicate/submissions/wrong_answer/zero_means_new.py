# Wrong: treats index 0 as "not seen", so it misses a duplicate of the first number.
class Solution:
    def contains_duplicate(self, nums: list[int]) -> bool:
        index_of = [0] * 100_000
        for i, invoice in enumerate(nums):
            if index_of[invoice]:
                return True
            index_of[invoice] = i
        return False
