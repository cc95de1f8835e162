# Wrong: shrinks the window by at most one element per step.
class Solution:
    def num_subarray_product_less_than_k(self, nums: list[int], k: int) -> int:
        count = left = 0
        product = 1
        for right, value in enumerate(nums):
            product *= value
            if left <= right and product >= k:
                product //= nums[left]
                left += 1
            count += right - left + 1
        return count
