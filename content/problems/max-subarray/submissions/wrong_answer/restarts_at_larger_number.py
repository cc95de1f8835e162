# Wrong: starts over whenever a number is larger than the running sum, even if that sum is positive.
class Solution:
    def max_sub_array(self, nums: list[int]) -> int:
        best = ending = nums[0]
        for num in nums[1:]:
            ending = num if num > ending else ending + num
            best = max(best, ending)
        return best
