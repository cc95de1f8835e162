# Wrong: shrinks the window by at most one element per step.
class Solution:
    def min_sub_array_len(self, target: int, nums: list[int]) -> int:
        shortest = len(nums) + 1
        total = left = 0
        for right, value in enumerate(nums):
            total += value
            if total >= target:
                shortest = min(shortest, right - left + 1)
                total -= nums[left]
                left += 1
        return shortest if shortest <= len(nums) else 0
