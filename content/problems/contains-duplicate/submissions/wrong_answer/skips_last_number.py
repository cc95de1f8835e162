# Wrong: never looks at the last number.
class Solution:
    def contains_duplicate(self, nums: list[int]) -> bool:
        for i in range(len(nums)):
            for j in range(i + 1, len(nums) - 1):
                if nums[i] == nums[j]:
                    return True
        return False
