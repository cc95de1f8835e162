# Follow-up: looks at every value.
class Solution:
    def findMin(self, nums):
        return min(nums)
