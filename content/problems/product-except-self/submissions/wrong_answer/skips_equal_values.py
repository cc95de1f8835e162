# Wrong: leaves out every element equal to `nums[i]`, not just the one at index `i`.
class Solution:
    def product_except_self(self, nums: list[int]) -> list[int]:
        products = []
        for num in nums:
            product = 1
            for other in nums:
                if other != num:
                    product *= other
            products.append(product)
        return products
