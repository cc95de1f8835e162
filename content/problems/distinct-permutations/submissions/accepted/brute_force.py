from itertools import product


class Solution:
    def permute(self, nums: list[int]) -> list[list[int]]:
        """Builds every sequence of the numbers, and keeps those without a repeat."""
        sequences = product(nums, repeat=len(nums))
        return [list(sequence) for sequence in sequences if len(set(sequence)) == len(nums)]
