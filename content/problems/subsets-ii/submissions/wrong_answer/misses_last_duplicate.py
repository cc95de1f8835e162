# Wrong: stops skipping duplicates one element before the end of the array.
class Solution:
    def subsets_with_dup(self, nums: list[int]) -> list[list[int]]:
        nums = sorted(nums)
        subsets: list[list[int]] = []
        chosen: list[int] = []

        def extend(start: int) -> None:
            subsets.append(chosen[:])
            for i in range(start, len(nums)):
                if start < i < len(nums) - 1 and nums[i] == nums[i - 1]:
                    continue
                chosen.append(nums[i])
                extend(i + 1)
                chosen.pop()

        extend(0)
        return subsets
