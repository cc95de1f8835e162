# Wrong: compares the target with the middle index instead of the value there.
class Solution:
    def search(self, nums: list[int], target: int) -> int:
        low, high = 0, len(nums) - 1
        while low <= high:
            mid = (low + high) // 2
            if mid < target:
                low = mid + 1
            elif mid > target:
                high = mid - 1
            else:
                return mid
        return -1
