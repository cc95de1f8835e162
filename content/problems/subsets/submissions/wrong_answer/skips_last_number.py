# Wrong: never includes the last number.
class Solution:
    def subsets(self, nums: list[int]) -> list[list[int]]:
        subsets: list[list[int]] = []
        chosen: list[int] = []

        def choose(i: int) -> None:
            if i >= len(nums) - 1:
                subsets.append(chosen.copy())
                return
            chosen.append(nums[i])
            choose(i + 1)
            chosen.pop()
            choose(i + 1)

        choose(0)
        return subsets
