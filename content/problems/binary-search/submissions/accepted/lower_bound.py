class Solution:
    def search(self, nums: list[int], target: int) -> int:
        # Find the first element that isn't smaller than the target.
        low, high = 0, len(nums)
        while low < high:
            mid = (low + high) // 2
            if nums[mid] < target:
                low = mid + 1
            else:
                high = mid
        return low if low < len(nums) and nums[low] == target else -1
