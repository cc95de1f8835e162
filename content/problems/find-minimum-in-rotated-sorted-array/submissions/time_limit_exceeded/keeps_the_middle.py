# Too slow: keeps the middle in the range, so a range of two values never shrinks.
class Solution:
    def find_min(self, nums: list[int]) -> int:
        low, high = 0, len(nums) - 1
        while low < high:
            middle = (low + high) // 2
            if nums[middle] > nums[high]:
                low = middle
            else:
                high = middle
        return nums[low]
