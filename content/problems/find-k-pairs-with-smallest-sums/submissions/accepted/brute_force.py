class Solution:
    def k_smallest_pairs(self, nums1: list[int], nums2: list[int], k: int) -> list[list[int]]:
        pairs = [[first, second] for first in nums1 for second in nums2]
        pairs.sort(key=sum)
        return pairs[:k]
