# Wrong: returns the last middle value it checked instead of the value where the search ends.
class Solution:
    def find_min(self, nums: list[int]) -> int:
        low, high = 0, len(nums) - 1
        mid = 0
        while low < high:
            mid = (low + high) // 2
            if nums[mid] > nums[high]:
                low = mid + 1
            else:
                high = mid
        return nums[mid]
