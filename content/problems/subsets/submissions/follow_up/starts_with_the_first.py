# Starts with the subsets of the first number without checking that there is one.
class Solution:
    def subsets(self, nums: list[int]) -> list[list[int]]:
        found = [[], [nums[0]]]
        for number in nums[1:]:
            found += [subset + [number] for subset in found]
        return found
