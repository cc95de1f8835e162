# Wrong: starts over at every negative number, even when including it would pay off.
class Solution:
    def max_sub_array(self, nums: list[int]) -> int:
        best = nums[0]
        ending = 0
        for num in nums:
            ending = num if num < 0 else max(ending, 0) + num
            best = max(best, ending)
        return best
