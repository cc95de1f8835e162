class Solution:
    def sort_transformed_array(self, nums: list[int], a: int, b: int, c: int) -> list[int]:
        return sorted(a * x * x + b * x + c for x in nums)
