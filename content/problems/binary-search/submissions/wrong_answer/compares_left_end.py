# Wrong: picks a half by comparing the target with the left end instead of the middle.
class Solution:
    def search(self, nums: list[int], target: int) -> int:
        low, high = 0, len(nums) - 1
        while low <= high:
            mid = (low + high) // 2
            if nums[mid] == target:
                return mid
            if nums[low] < target:
                low = mid + 1
            else:
                high = mid - 1
        return -1
