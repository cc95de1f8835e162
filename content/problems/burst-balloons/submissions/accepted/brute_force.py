class Solution:
    def max_coins(self, nums: list[int]) -> int:
        best = 0
        for i, balloon in enumerate(nums):
            left = nums[i - 1] if i > 0 else 1
            right = nums[i + 1] if i + 1 < len(nums) else 1
            rest = nums[:i] + nums[i + 1 :]
            best = max(best, left * balloon * right + self.max_coins(rest))
        return best
