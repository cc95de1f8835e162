# Wrong: jumps exactly `nums[i]` indices, although that's only the maximum.
class Solution:
    def can_jump(self, nums: list[int]) -> bool:
        i = 0
        while i < len(nums) - 1 and nums[i] > 0:
            i += nums[i]
        return i == len(nums) - 1
