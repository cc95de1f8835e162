# Wrong: skips the window that ends at the last value.
class Solution:
    def find_max_average(self, nums: list[int], k: int) -> float:
        window = best = sum(nums[i] for i in range(k))
        for i in range(k, len(nums) - 1):
            window += nums[i] - nums[i - k]
            best = max(best, window)
        return best / k
