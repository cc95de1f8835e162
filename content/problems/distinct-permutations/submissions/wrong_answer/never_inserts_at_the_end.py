# Wrong: never adds a permutation to the list that it returns.
class Solution:
    def permute(self, nums: list[int]) -> list[list[int]]:
        permutations: list[list[int]] = [[]]
        for num in reversed(nums):
            permutations = [
                rest[:i] + [num] + rest[i:] for rest in permutations for i in range(len(rest))
            ]
        return permutations
