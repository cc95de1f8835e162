# Wrong: skips the window that starts at the first value.
class Solution:
    def find_max_average(self, nums: list[int], k: int) -> float:
        best = -10_000 * k
        window = sum(nums[i] for i in range(k))
        for i in range(k, len(nums)):
            window += nums[i] - nums[i - k]
            best = max(best, window)
        return best / k
