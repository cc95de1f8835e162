# Wrong: returns -1 when all numbers are negative, instead of the largest one.
class Solution:
    def max_sub_array(self, nums: list[int]) -> int:
        best, ending = -1, 0
        for num in nums:
            ending = max(num, ending + num)
            best = max(best, ending)
        return best
