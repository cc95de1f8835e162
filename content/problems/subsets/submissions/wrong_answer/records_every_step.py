# Wrong: records a subset at every step, so it returns duplicates.
class Solution:
    def subsets(self, nums: list[int]) -> list[list[int]]:
        subsets: list[list[int]] = []
        chosen: list[int] = []

        def choose(i: int) -> None:
            subsets.append(chosen.copy())
            if i == len(nums):
                return
            chosen.append(nums[i])
            choose(i + 1)
            chosen.pop()
            choose(i + 1)

        choose(0)
        return subsets
