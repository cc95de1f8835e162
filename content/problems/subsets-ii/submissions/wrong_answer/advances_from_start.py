# Wrong: continues from the start of the range instead of after the chosen element, so it reuses
# elements.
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
                extend(start + 1)
                chosen.pop()

        extend(0)
        return subsets
