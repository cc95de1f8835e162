# Follow-up: copies the numbers into a set, which takes O(n) extra space.
class Solution:
    def missing_number(self, nums: list[int]) -> int:
        seen = set(nums)
        return next(num for num in range(len(nums) + 1) if num not in seen)
