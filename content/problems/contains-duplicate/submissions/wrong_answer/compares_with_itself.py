# Wrong: reports a duplicate even for a single number.
class Solution:
    def contains_duplicate(self, nums: list[int]) -> bool:
        for i in range(len(nums)):
            for j in range(i, len(nums)):
                if nums[i] == nums[j]:
                    return True
        return False
