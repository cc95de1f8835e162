# Wrong: adds the first element twice.
class Solution:
    def max_sub_array(self, nums: list[int]) -> int:
        best = ending = nums[0]
        for num in nums:
            ending = max(num, ending + num)
            best = max(best, ending)
        return best
