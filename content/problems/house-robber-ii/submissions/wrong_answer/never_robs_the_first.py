# Wrong: never robs the first house.
class Solution:
    def rob(self, nums: list[int]) -> int:
        if len(nums) == 1:
            return nums[0]
        return self.line(nums[1:])

    @staticmethod
    def line(nums: list[int]) -> int:
        previous = best = 0
        for num in nums:
            previous, best = best, max(best, previous + num)
        return best
