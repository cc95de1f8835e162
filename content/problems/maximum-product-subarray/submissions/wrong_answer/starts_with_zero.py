# Wrong: returns 0 when the largest product is negative.
class Solution:
    def max_product(self, nums: list[int]) -> int:
        best = 0
        smallest = largest = 1
        for num in nums:
            candidates = (num, smallest * num, largest * num)
            smallest, largest = min(candidates), max(candidates)
            best = max(best, largest)
        return best
