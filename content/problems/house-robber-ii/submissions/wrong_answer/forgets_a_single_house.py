# Wrong: returns 0 when there's only one house.
class Solution:
    def rob(self, nums: list[int]) -> int:
        def line(houses: list[int]) -> int:
            previous = best = 0
            for num in houses:
                previous, best = best, max(best, previous + num)
            return best

        return max(line(nums[1:]), line(nums[:-1]))
