# Wrong: moves right whenever the left half is sorted, even if that half starts with the minimum.
class Solution:
    def find_min(self, nums: list[int]) -> int:
        low, high = 0, len(nums) - 1
        while low < high:
            mid = (low + high) // 2
            if nums[mid] >= nums[low]:
                low = mid + 1
            else:
                high = mid
        return nums[low]
