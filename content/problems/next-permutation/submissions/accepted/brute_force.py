class Solution:
    def next_permutation(self, nums: list[int]) -> None:
        # Try every greater value at every position, with the rest in ascending order.
        candidates = (
            nums[:i] + [nums[j]] + sorted(nums[i:j] + nums[j + 1 :])
            for i in range(len(nums))
            for j in range(i + 1, len(nums))
            if nums[j] > nums[i]
        )
        nums[:] = min(candidates, default=sorted(nums))
