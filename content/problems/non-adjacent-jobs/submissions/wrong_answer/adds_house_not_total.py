# Wrong: adds the money from two houses back instead of the best total up to there.
class Solution:
    def rob(self, nums: list[int]) -> int:
        if len(nums) == 1:
            return nums[0]
        best = [nums[0], max(nums[0], nums[1])]
        for i in range(2, len(nums)):
            best.append(max(best[i - 1], nums[i - 2] + nums[i]))
        return best[-1]
