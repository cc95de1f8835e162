# Wrong: counts at most one subarray ending at each index.
class Solution:
    def subarray_sum(self, nums: list[int], k: int) -> int:
        totals = {0}
        total = count = 0
        for num in nums:
            total += num
            count += total - k in totals
            totals.add(total)
        return count
