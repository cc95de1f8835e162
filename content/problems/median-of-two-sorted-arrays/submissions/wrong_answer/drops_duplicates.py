# Wrong: counts equal numbers only once.
class Solution:
    def findMedianSortedArrays(self, nums1: list[int], nums2: list[int]) -> float:
        merged = sorted(set(nums1 + nums2))
        middle = len(merged) // 2
        if len(merged) % 2:
            return merged[middle]
        return (merged[middle - 1] + merged[middle]) / 2
