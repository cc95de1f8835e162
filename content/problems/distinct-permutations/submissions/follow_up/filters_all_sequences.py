from itertools import product


# Follow-up: builds all m^m sequences of the numbers, which takes too long for 8 of them.
class Solution:
    def permute(self, nums: list[int]) -> list[list[int]]:
        sequences = product(nums, repeat=len(nums))
        return [list(each) for each in sequences if len(set(each)) == len(nums)]
