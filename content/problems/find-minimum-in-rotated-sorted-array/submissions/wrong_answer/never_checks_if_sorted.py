# Wrong: keeps moving right when the remaining range is already sorted, so it passes the minimum.
class Solution:
    def find_min(self, nums: list[int]) -> int:
        low, high = 0, len(nums) - 1
        smallest = nums[0]
        while low <= high:
            mid = (low + high) // 2
            smallest = min(smallest, nums[mid])
            if nums[mid] >= nums[low]:
                low = mid + 1
            else:
                high = mid - 1
        return smallest
