# Wrong: doesn't remove a number from the subset when it backtracks.
class Solution:
    def subsets_with_dup(self, nums: list[int]) -> list[list[int]]:
        nums = sorted(nums)
        subsets: list[list[int]] = []
        chosen: list[int] = []

        def extend(start: int) -> None:
            subsets.append(chosen[:])
            for i in range(start, len(nums)):
                if i > start and nums[i] == nums[i - 1]:
                    continue
                chosen.append(nums[i])
                extend(i + 1)

        extend(0)
        return subsets
