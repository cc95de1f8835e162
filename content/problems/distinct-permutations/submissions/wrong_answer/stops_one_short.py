# Wrong: records each permutation before adding its last number.
class Solution:
    def permute(self, nums: list[int]) -> list[list[int]]:
        permutations: list[list[int]] = []
        chosen: list[int] = []

        def extend() -> None:
            if len(chosen) == len(nums) - 1:
                permutations.append(chosen.copy())
                return
            for num in nums:
                if num not in chosen:
                    chosen.append(num)
                    extend()
                    chosen.pop()

        extend()
        return permutations
