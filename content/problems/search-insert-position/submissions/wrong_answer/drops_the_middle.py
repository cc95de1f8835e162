# Wrong: discards the middle index during binary search, although it may be the answer.
class Solution:
    def search_insert(self, nums: list[int], target: int) -> int:
        low, high = 0, len(nums)
        while low < high:
            mid = (low + high) // 2
            if nums[mid] < target:
                low = mid + 1
            else:
                high = mid - 1
        return low
