# Wrong: adds up all positive numbers, even if they aren't contiguous.
class Solution:
    def max_sub_array(self, nums: list[int]) -> int:
        return sum(num for num in nums if num > 0) or max(nums)
