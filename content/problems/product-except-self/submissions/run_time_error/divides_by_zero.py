# Wrong: divides by each element, which fails when one is 0.
class Solution:
    def product_except_self(self, nums: list[int]) -> list[int]:
        total = 1
        for num in nums:
            total *= num
        return [total // num for num in nums]
