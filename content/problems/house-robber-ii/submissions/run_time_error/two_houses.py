# Wrong: crashes when there are exactly two houses.
class Solution:
    def rob(self, nums: list[int]) -> int:
        if len(nums) == 1:
            return nums[0]
        return max(self.line(nums[:-1]), self.line(nums[1:]))

    @staticmethod
    def line(nums: list[int]) -> int:
        previous, best = nums[0], max(nums[0], nums[1])
        for num in nums[2:]:
            previous, best = best, max(best, previous + num)
        return best
