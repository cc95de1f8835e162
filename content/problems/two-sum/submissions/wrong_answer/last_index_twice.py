# Wrong: looks up both indices by value, so it can return the same index twice.
class Solution:
    def two_sum(self, nums: list[int], target: int) -> list[int]:
        index_of = {num: i for i, num in enumerate(nums)}
        for num in nums:
            if target - num in index_of:
                return [index_of[num], index_of[target - num]]
        return []
