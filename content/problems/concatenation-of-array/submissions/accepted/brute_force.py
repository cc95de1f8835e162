class Solution:
    def get_concatenation(self, nums: list[int]) -> list[int]:
        result: list[int] = []
        for _ in range(2):
            for value in nums:
                result = result + [value]  # copies the whole list
        return result
