# Wrong: leaves the first element out of the running sum.
class Solution:
    def max_sub_array(self, nums: list[int]) -> int:
        best, ending = nums[0], 0
        for num in nums[1:]:
            ending = max(num, ending + num)
            best = max(best, ending)
        return best
