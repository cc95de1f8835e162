# Wrong: only considers subarrays that end with the last element.
class Solution:
    def max_sub_array(self, nums: list[int]) -> int:
        ending = nums[0]
        for num in nums[1:]:
            ending = max(num, ending + num)
        return ending
