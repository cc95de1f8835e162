# Wrong: reverses the first copy.
class Solution:
    def get_concatenation(self, nums: list[int]) -> list[int]:
        result = nums[:]
        for value in nums:
            result.insert(0, value)
        return result
