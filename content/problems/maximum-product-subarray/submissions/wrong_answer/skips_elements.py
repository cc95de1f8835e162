# Wrong: multiplies elements that aren't adjacent.
class Solution:
    def max_product(self, nums: list[int]) -> int:
        smallest = largest = nums[0]
        for num in nums[1:]:
            candidates = (smallest, largest, num, smallest * num, largest * num)
            smallest, largest = min(candidates), max(candidates)
        return largest
