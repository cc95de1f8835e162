# Wrong: continues in the half that doesn't hold the minimum.
class Solution:
    def find_min(self, nums: list[int]) -> int:
        low, high = 0, len(nums) - 1
        while low < high:
            mid = (low + high) // 2
            if nums[mid] < nums[high]:
                low = mid + 1
            else:
                high = mid
        return nums[low]
