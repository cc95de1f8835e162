class Solution:
    def find_peak_element(self, nums: list[int]) -> int:
        return nums.index(max(nums))  # the maximum is always a peak
