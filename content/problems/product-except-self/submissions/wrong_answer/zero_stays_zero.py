# Wrong: returns 0 at the index of a single zero instead of the product of the other elements.
class Solution:
    def product_except_self(self, nums: list[int]) -> list[int]:
        total = 1
        for num in nums:
            total *= num
        return [total // num if num else 0 for num in nums]
