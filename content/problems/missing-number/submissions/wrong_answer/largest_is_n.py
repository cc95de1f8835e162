# Wrong: assumes n is in the array, although it can be the missing number.
class Solution:
    def missing_number(self, nums: list[int]) -> int:
        n = max(nums)
        return n * (n + 1) // 2 - sum(nums)
