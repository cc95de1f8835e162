# Wrong: uses the second house as the best total for the first two, even if the first has more.
class Solution:
    def rob(self, nums: list[int]) -> int:
        if len(nums) == 1:
            return nums[0]
        best = [nums[0], nums[1]]
        for i in range(2, len(nums)):
            best.append(max(best[i - 1], best[i - 2] + nums[i]))
        return best[-1]
