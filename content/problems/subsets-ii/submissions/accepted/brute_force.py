class Solution:
    def subsets_with_dup(self, nums: list[int]) -> list[list[int]]:
        subsets: set[tuple[int, ...]] = {()}
        for num in sorted(nums):
            subsets |= {(*subset, num) for subset in subsets}
        return [list(subset) for subset in subsets]
