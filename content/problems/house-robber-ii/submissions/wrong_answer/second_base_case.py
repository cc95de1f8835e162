# Wrong: uses the second house as the best total for the first two, even if the first has more.
class Solution:
    def rob(self, nums: list[int]) -> int:
        if len(nums) <= 2:
            return max(nums)
        return max(self.line(nums[:-1]), self.line(nums[1:]))

    @staticmethod
    def line(nums: list[int]) -> int:
        previous, best = nums[0], nums[1]
        for num in nums[2:]:
            previous, best = best, max(best, previous + num)
        return best
