class Solution:
    def subsets(self, nums: list[int]) -> list[list[int]]:
        def chosen(mask: int) -> list[int]:
            return [num for i, num in enumerate(nums) if mask & (1 << i)]

        return [chosen(mask) for mask in range(1 << len(nums))]
