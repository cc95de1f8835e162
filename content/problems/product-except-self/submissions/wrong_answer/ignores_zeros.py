# Wrong: leaves zeros out of every product.
class Solution:
    def product_except_self(self, nums: list[int]) -> list[int]:
        total = 1
        for num in nums:
            total *= num or 1
        return [total // (num or 1) for num in nums]
