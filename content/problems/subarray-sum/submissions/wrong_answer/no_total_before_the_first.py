# Wrong: misses subarrays that start at index 0.
class Solution:
    def subarray_sum(self, nums: list[int], k: int) -> int:
        totals: dict[int, int] = {}
        total = count = 0
        for num in nums:
            total += num
            count += totals.get(total - k, 0)
            totals[total] = totals.get(total, 0) + 1
        return count
