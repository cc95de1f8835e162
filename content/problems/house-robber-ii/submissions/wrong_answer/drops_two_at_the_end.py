# Wrong: leaves out the last two houses instead of one when it includes the first.
class Solution:
    def rob(self, nums: list[int]) -> int:
        if len(nums) == 1:
            return nums[0]
        return max(self.line(nums[:-2]), self.line(nums[1:]))

    @staticmethod
    def line(nums: list[int]) -> int:
        previous = best = 0
        for num in nums:
            previous, best = best, max(best, previous + num)
        return best
