# Follow-up: scans the array with the library.
class Solution:
    def search(self, nums, target):
        try:
            return nums.index(target)
        except ValueError:
            return -1
