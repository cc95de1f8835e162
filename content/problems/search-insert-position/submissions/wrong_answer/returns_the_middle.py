# Wrong: returns the last index it checked, even when `target` belongs right after it.
class Solution:
    def search_insert(self, nums: list[int], target: int) -> int:
        low, high = 0, len(nums)
        while low < high:
            mid = (low + high) // 2
            if nums[mid] < target:
                low = mid + 1
            else:
                high = mid
        return mid
