# Counts the copies of each number from -10 to 10.
class Solution:
    def subsets_with_dup(self, nums: list[int]) -> list[list[int]]:
        found = [[]]
        for number in range(-10, 11):
            found = [subset + [number] * copies for subset in found for copies in range(nums.count(number) + 1)]
        return found
