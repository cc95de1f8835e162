# Wrong: stores each subset without copying it, so backtracking empties it again.
class Solution:
    def subsets_with_dup(self, nums: list[int]) -> list[list[int]]:
        nums.sort()
        subsets: list[list[int]] = []
        chosen: list[int] = []

        def extend(start: int) -> None:
            subsets.append(chosen)
            for i in range(start, len(nums)):
                if i == start or nums[i] != nums[i - 1]:
                    chosen.append(nums[i])
                    extend(i + 1)
                    chosen.pop()

        extend(0)
        return subsets
