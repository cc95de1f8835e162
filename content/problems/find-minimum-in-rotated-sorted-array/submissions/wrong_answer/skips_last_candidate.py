# Wrong: stops when one element is left, without checking it.
class Solution:
    def find_min(self, nums: list[int]) -> int:
        low, high = 0, len(nums) - 1
        smallest = nums[0]
        while low < high:
            if nums[low] < nums[high]:
                return min(smallest, nums[low])
            mid = (low + high) // 2
            smallest = min(smallest, nums[mid])
            if nums[mid] >= nums[low]:
                low = mid + 1
            else:
                high = mid - 1
        return smallest
