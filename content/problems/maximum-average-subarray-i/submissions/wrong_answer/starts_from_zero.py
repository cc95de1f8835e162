# Wrong: returns 0 when every window has a negative average.
class Solution:
    def find_max_average(self, nums: list[int], k: int) -> float:
        best = window = 0
        for i, value in enumerate(nums):
            window += value
            if i >= k:
                window -= nums[i - k]
            if i >= k - 1:
                best = max(best, window)
        return best / k
