# Wrong: returns the same index twice when the two values are equal.
class Solution:
    def two_sum(self, nums: list[int], target: int) -> list[int]:
        for i in range(len(nums)):
            for j in range(i + 1, len(nums)):
                if nums[i] + nums[j] == target:
                    return [nums.index(nums[i]), nums.index(nums[j])]
        return []
