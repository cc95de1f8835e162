# Wrong: counts a jump whenever the farthest reachable index grows.
class Solution:
    def jump(self, nums: list[int]) -> int:
        jumps = farthest = 0
        end = 0
        for i in range(len(nums) - 1):
            farthest = max(farthest, i + nums[i])
            if farthest > end and end < len(nums) - 1:
                jumps += 1
                end = farthest
        return jumps
