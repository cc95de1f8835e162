# Wrong: reports a duplicate in every array of two or more numbers.
class Solution:
    def contains_duplicate(self, nums: list[int]) -> bool:
        for i in range(len(nums)):
            for j in range(1, len(nums)):
                if nums[i] == nums[j]:
                    return True
        return False
