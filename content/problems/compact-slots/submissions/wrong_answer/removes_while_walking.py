# Wrong: skips the element after each zero it removes, so it misses the second of two adjacent
# zeros.
class Solution:
    def move_zeroes(self, nums: list[int]) -> None:
        size = len(nums)
        for i, record in enumerate(nums):
            if record == 0:
                del nums[i]
        nums.extend([0] * (size - len(nums)))
