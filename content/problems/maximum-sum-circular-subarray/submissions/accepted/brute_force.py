class Solution:
    def max_subarray_sum_circular(self, nums: list[int]) -> int:
        n = len(nums)
        best = nums[0]
        for start in range(n):
            total = 0
            for i in range(start, start + n):
                total += nums[i % n]
                best = max(best, total)
        return best
