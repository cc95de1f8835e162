# Wrong: finds no pair when the two values are equal.
class Solution:
    def two_sum(self, nums: list[int], target: int) -> list[int]:
        for i in range(len(nums)):
            for j in range(i + 1, len(nums)):
                if nums[i] != nums[j] and nums[i] + nums[j] == target:
                    return [i, j]
