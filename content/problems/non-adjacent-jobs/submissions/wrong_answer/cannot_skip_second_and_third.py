# Wrong: misses the plans that rob the first house and skip both of the next two.
class Solution:
    def rob(self, nums: list[int]) -> int:
        if len(nums) == 1:
            return nums[0]
        best = [nums[0], nums[1]]
        for i in range(2, len(nums)):
            best.append(max(best[i - 1], best[i - 2] + nums[i]))
        return max(best)
