# Wrong: lets a subarray wrap around far enough to use a position twice.
class Solution:
    def max_subarray_sum_circular(self, nums):
        best, ending = nums[0], 0
        for value in nums + nums:
            ending = max(value, ending + value)
            best = max(best, ending)
        return best
