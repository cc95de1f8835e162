class Solution:
    def min_sub_array_len(self, target: int, nums: list[int]) -> int:
        shortest = 0
        for start in range(len(nums)):
            total = 0
            for length in range(1, len(nums) - start + 1):
                total += nums[start + length - 1]
                if total >= target and (shortest == 0 or length < shortest):
                    shortest = length
        return shortest
