# Wrong: returns the first number that's out of place in sorted order, which assumes that no number
# is missing.
class Solution:
    def find_duplicate(self, nums: list[int]) -> int:
        for expected, num in enumerate(sorted(nums), 1):
            if num != expected:
                return num
        return -1
