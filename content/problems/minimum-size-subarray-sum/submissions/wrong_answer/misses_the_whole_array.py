# Wrong: returns 0 when it takes the whole array to reach `target`.
class Solution:
    def min_sub_array_len(self, target: int, nums: list[int]) -> int:
        shortest = len(nums)
        total = left = 0
        for right, value in enumerate(nums):
            total += value
            while total >= target:
                shortest = min(shortest, right - left + 1)
                total -= nums[left]
                left += 1
        return shortest if shortest < len(nums) else 0
