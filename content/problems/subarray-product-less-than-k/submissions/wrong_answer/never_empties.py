# Wrong: counts a one-element subarray even when its value is `k` or more.
class Solution:
    def num_subarray_product_less_than_k(self, nums: list[int], k: int) -> int:
        count = left = 0
        product = 1
        for right, value in enumerate(nums):
            product *= value
            while left < right and product >= k:
                product //= nums[left]
                left += 1
            count += right - left + 1
        return count
