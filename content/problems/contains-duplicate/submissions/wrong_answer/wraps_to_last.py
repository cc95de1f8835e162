# Wrong: reports a duplicate when the array has only one number.
class Solution:
    def contains_duplicate(self, nums: list[int]) -> bool:
        nums.sort()
        return any(nums[i] == nums[i - 1] for i in range(len(nums)))
