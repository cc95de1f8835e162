# Wrong: assumes wrapping can't help if the total is negative.
class Solution:
    def max_subarray_sum_circular(self, nums: list[int]) -> int:
        max_ending = min_ending = 0
        largest = smallest = nums[0]
        for value in nums:
            max_ending = max(value, max_ending + value)
            min_ending = min(value, min_ending + value)
            largest = max(largest, max_ending)
            smallest = min(smallest, min_ending)
        total = sum(nums)
        return largest if total < 0 else max(largest, total - smallest)
