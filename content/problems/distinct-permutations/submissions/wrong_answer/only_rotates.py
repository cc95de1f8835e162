# Wrong: rotations in both directions cover all permutations only up to three numbers.
class Solution:
    def permute(self, nums: list[int]) -> list[list[int]]:
        rotations = [nums[i:] + nums[:i] for i in range(len(nums))]
        return rotations if len(nums) < 3 else rotations + [each[::-1] for each in rotations]
