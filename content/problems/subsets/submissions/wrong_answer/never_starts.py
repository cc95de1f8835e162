# Wrong: never adds a subset to the list that it returns.
class Solution:
    def subsets(self, nums: list[int]) -> list[list[int]]:
        subsets: list[list[int]] = []
        chosen: list[int] = []

        def choose(i: int) -> None:
            if i == len(nums):
                subsets.append(chosen.copy())
                return
            chosen.append(nums[i])
            choose(i + 1)
            chosen.pop()
            choose(i + 1)

        return subsets
