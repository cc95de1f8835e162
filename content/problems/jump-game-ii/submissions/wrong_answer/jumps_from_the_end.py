# Wrong: can count an extra jump after it has reached the last index.
class Solution:
    def jump(self, nums: list[int]) -> int:
        jumps = farthest = 0
        end = 0
        for i in range(len(nums)):
            farthest = max(farthest, i + nums[i])
            if i == end:
                jumps += 1
                end = farthest
        return jumps
