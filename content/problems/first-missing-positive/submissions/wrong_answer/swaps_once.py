# Wrong: swaps only once per index, so the value it swaps in may never reach its own position.
class Solution:
    def first_missing_positive(self, nums: list[int]) -> int:
        n = len(nums)
        for i in range(n):
            if 1 <= nums[i] <= n:
                slot = nums[i] - 1
                nums[i], nums[slot] = nums[slot], nums[i]
        return next((i + 1 for i in range(n) if nums[i] != i + 1), n + 1)
