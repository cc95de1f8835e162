# Wrong: stores each subset without copying it, so backtracking empties it again.
class Solution:
    def subsets(self, nums: list[int]) -> list[list[int]]:
        subsets: list[list[int]] = []
        chosen: list[int] = []

        def choose(start: int) -> None:
            subsets.append(chosen)
            for i in range(start, len(nums)):
                chosen.append(nums[i])
                choose(i + 1)
                chosen.pop()

        choose(0)
        return subsets
