# Wrong: stores the same array again and again instead of a copy of each permutation.
class Solution:
    def permute(self, nums: list[int]) -> list[list[int]]:
        permutations: list[list[int]] = []

        def fill(position: int) -> None:
            if position == len(nums):
                permutations.append(nums)
            for i in range(position, len(nums)):
                nums[position], nums[i] = nums[i], nums[position]
                fill(position + 1)
                nums[position], nums[i] = nums[i], nums[position]

        fill(0)
        return permutations
