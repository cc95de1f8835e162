# Wrong: treats a missing neighbor as the smallest 32-bit integer, which can equal a real value.
class Solution:
    def find_peak_element(self, nums: list[int]) -> int:
        padded = [-(2**31), *nums, -(2**31)]
        for i in range(len(nums)):
            if padded[i] < padded[i + 1] > padded[i + 2]:
                return i
        return -1
