# Wrong: crashes when there are fewer than three houses.
class Solution:
    def rob(self, nums: list[int]) -> int:
        return max(self.line(nums[:-1]), self.line(nums[1:]))

    @staticmethod
    def line(nums: list[int]) -> int:
        previous, best = nums[0], max(nums[0], nums[1])
        for num in nums[2:]:
            previous, best = best, max(best, previous + num)
        return best
