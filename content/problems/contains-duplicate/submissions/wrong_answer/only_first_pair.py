# Wrong: returns after comparing the first two numbers.
class Solution:
    def contains_duplicate(self, nums: list[int]) -> bool:
        for i in range(len(nums)):
            for j in range(i + 1, len(nums)):
                return nums[i] == nums[j]
        return False
