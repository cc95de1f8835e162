# Wrong: adds each house to the previous total, so it robs adjacent houses.
class Solution:
    def rob(self, nums: list[int]) -> int:
        if len(nums) == 1:
            return nums[0]
        best = [nums[0], max(nums[0], nums[1])]
        for i in range(2, len(nums)):
            best.append(max(best[i - 2], best[i - 1] + nums[i]))
        return best[-1]
