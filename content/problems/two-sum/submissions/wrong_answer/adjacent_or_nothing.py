# Wrong: finds the pair only if its elements are adjacent.
class Solution:
    def two_sum(self, nums: list[int], target: int) -> list[int]:
        for i in range(len(nums) - 1):
            if nums[i] + nums[i + 1] == target:
                return [i, i + 1]
