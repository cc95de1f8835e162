# Wrong: crashes when there's only one house.
class Solution:
    def rob(self, nums: list[int]) -> int:
        if len(nums) <= 2:
            return max(nums[0], nums[1])
        return max(self.line(nums[:-1]), self.line(nums[1:]))

    @staticmethod
    def line(nums: list[int]) -> int:
        previous = best = 0
        for num in nums:
            previous, best = best, max(best, previous + num)
        return best
