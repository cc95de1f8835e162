# Wrong: discards the middle value during binary search, even though it may be the only peak left.
class Solution:
    def find_peak_element(self, nums: list[int]) -> int:
        low, high = 0, len(nums) - 1
        while low < high:
            middle = (low + high) // 2
            if nums[middle] < nums[middle + 1]:
                low = middle + 1
            else:
                high = middle - 1
        return low
