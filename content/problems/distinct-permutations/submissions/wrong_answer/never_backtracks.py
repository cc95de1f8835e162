# Wrong: returns only the original order and never tries another choice.
class Solution:
    def permute(self, nums: list[int]) -> list[list[int]]:
        permutations: list[list[int]] = []
        chosen: list[int] = []

        def extend() -> None:
            if len(chosen) == len(nums):
                permutations.append(chosen.copy())
                return
            for num in nums:
                if num not in chosen:
                    chosen.append(num)
                    extend()

        extend()
        return permutations
