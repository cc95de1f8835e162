# Wrong: compares the middle with the left end, which doesn't tell which half holds the minimum.
class Solution:
    def find_min(self, nums: list[int]) -> int:
        low, high = 0, len(nums) - 1
        while low < high:
            mid = (low + high) // 2
            if nums[mid] > nums[low]:
                low = mid + 1
            else:
                high = mid
        return nums[low]
