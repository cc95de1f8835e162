# Wrong: stores each permutation without copying it, so backtracking empties it again.
class Solution:
    def permute(self, nums: list[int]) -> list[list[int]]:
        permutations: list[list[int]] = []
        chosen: list[int] = []

        def extend() -> None:
            if len(chosen) == len(nums):
                permutations.append(chosen)
                return
            for num in nums:
                if num not in chosen:
                    chosen.append(num)
                    extend()
                    chosen.pop()

        extend()
        return permutations
