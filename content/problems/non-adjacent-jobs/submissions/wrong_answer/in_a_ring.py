# Wrong: treats the first and last houses as adjacent.
class Solution:
    def rob(self, nums: list[int]) -> int:
        def line(nums: list[int]) -> int:
            before = best = 0
            for value in nums:
                before, best = best, max(best, before + value)
            return best

        if len(nums) == 1:
            return nums[0]
        return max(line(nums[1:]), line(nums[:-1]))
