# Wrong: finds the longest increasing subarray, without ever skipping an element.
class Solution:
    def length_of_lis(self, nums: list[int]) -> int:
        longest = length = 1
        for before, num in zip(nums, nums[1:]):
            length = length + 1 if num > before else 1
            longest = max(longest, length)
        return longest
