# Rotates the list back by one position at a time, and moves all values each time.
class Solution:
    def find_min(self, nums: list[int]) -> int:
        while nums[0] > nums[-1]:
            nums.append(nums.pop(0))
        return nums[0]
