# Wrong: returns an index within a subarray instead of the whole array.
class Solution:
    def search(self, nums: list[int], target: int) -> int:
        if not nums:
            return -1
        mid = len(nums) // 2
        if nums[mid] == target:
            return mid
        if nums[mid] < target:
            return self.search(nums[mid + 1 :], target)
        return self.search(nums[:mid], target)
