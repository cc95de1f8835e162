# Wrong: averages a pair that's one position too far to the right.
class Solution:
    def findMedianSortedArrays(self, nums1: list[int], nums2: list[int]) -> float:
        merged = sorted(nums1 + nums2)
        middle = len(merged) // 2
        if len(merged) % 2:
            return merged[middle]
        return (merged[middle + 1] + merged[middle]) / 2
