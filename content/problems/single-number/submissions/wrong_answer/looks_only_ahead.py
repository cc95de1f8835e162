# Wrong: only looks for a duplicate to the right, so the second copy of a pair looks unique.
class Solution:
    def single_number(self, nums: list[int]) -> int:
        for i, num in enumerate(nums):
            if num not in nums[i + 1 :]:
                return num
        return nums[-1]
