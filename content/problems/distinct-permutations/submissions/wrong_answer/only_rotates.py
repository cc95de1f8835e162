# Wrong: only rotates and reverses the array, which misses permutations of four or more numbers.
class Solution:
    def permute(self, nums: list[int]) -> list[list[int]]:
        rotations = [nums[i:] + nums[:i] for i in range(len(nums))]
        return rotations if len(nums) < 3 else rotations + [each[::-1] for each in rotations]
