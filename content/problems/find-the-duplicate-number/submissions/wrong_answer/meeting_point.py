# Wrong: returns the point where the slow and fast pointers meet, which isn't always the start of
# the cycle.
class Solution:
    def find_duplicate(self, nums: list[int]) -> int:
        slow, fast = nums[0], nums[nums[0]]
        while slow != fast:
            slow, fast = nums[slow], nums[nums[fast]]
        return slow
