# Wrong: starts the second index at 1 instead of after the first, so it can use an element twice.
from collections import defaultdict


class Solution:
    def two_sum(self, nums: list[int], target: int) -> list[int]:
        indices = defaultdict(list)
        for j in range(1, len(nums)):
            indices[nums[j]].append(j)
        for i, num in enumerate(nums):
            if target - num in indices:
                return [i, indices[target - num][0]]
        return []
