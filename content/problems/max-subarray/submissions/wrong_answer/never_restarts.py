# Wrong: only considers subarrays that start with the first element.
class Solution:
    def max_sub_array(self, nums: list[int]) -> int:
        best = ending = nums[0]
        for num in nums[1:]:
            ending += num
            best = max(best, ending)
        return best
