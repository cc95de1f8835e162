class Solution:
    def num_subarray_product_less_than_k(self, nums: list[int], k: int) -> int:
        count = 0
        for start in range(len(nums)):
            product = 1
            for end in range(start, len(nums)):
                product *= nums[end]
                if product >= k:
                    break
                count += 1
        return count
