# Wrong: swaps the pivot with the leftmost copy of the next larger value, so reversing the suffix
# doesn't sort it.
class Solution:
    def next_permutation(self, nums: list[int]) -> None:
        for i in reversed(range(len(nums) - 1)):
            if nums[i] < nums[i + 1]:
                successor = min(value for value in nums[i:] if value > nums[i])
                j = nums.index(successor, i)
                nums[i], nums[j] = nums[j], nums[i]
                nums[i + 1:] = reversed(nums[i + 1:])
                return
        nums.reverse()
