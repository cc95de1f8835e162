# Wrong: doesn't check that the complement is at a different index.
class Solution:
    def two_sum(self, nums: list[int], target: int) -> list[int]:
        index_of = {num: i for i, num in enumerate(nums)}
        for i, num in enumerate(nums):
            if target - num in index_of:
                return [i, index_of[target - num]]
        return []
