# Wrong: jumps to the largest value in range instead of the one that reaches farthest.
class Solution:
    def jump(self, nums: list[int]) -> int:
        i = jumps = 0
        while i < len(nums) - 1:
            jumps += 1
            if i + nums[i] >= len(nums) - 1:
                break
            i = max(range(i + max(nums[i], 1), i, -1), key=lambda j: nums[j])
        return jumps
