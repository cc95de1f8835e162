# Wrong: returns n when the missing number is 0.
class Solution:
    def missing_number(self, nums: list[int]) -> int:
        nums.sort()
        for smaller, larger in zip(nums, nums[1:]):
            if larger - smaller > 1:
                return smaller + 1
        return len(nums)
