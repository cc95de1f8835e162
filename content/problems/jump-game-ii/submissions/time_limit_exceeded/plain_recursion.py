# Too slow: tries every jump and remembers nothing: exponential.
class Solution:
    def jump(self, nums: list[int]) -> int:
        def fewest(index):
            if index >= len(nums) - 1:
                return 0
            return 1 + min((fewest(index + step) for step in range(1, nums[index] + 1)), default=len(nums))

        return fewest(0)
