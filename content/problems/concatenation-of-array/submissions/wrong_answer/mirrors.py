# Wrong: reverses the second copy.
class Solution:
    def get_concatenation(self, nums: list[int]) -> list[int]:
        n = len(nums)
        result = [0] * (2 * n)
        for i, value in enumerate(nums):
            result[i] = value
            result[-i - 1] = value
        return result
