class Solution:
    def find_duplicate(self, nums: list[int]) -> int:
        low, high = 1, len(nums) - 1
        while low < high:
            mid = (low + high) // 2
            # If more than mid elements are at most mid, the duplicate is one of them.
            if sum(num <= mid for num in nums) > mid:
                high = mid
            else:
                low = mid + 1
        return low
