# Wrong: assumes the best pairs use about √k values of each array.
from math import isqrt


class Solution:
    def k_smallest_pairs(self, nums1: list[int], nums2: list[int], k: int) -> list[list[int]]:
        side = isqrt(k) + 1
        return sorted(([a, b] for a in nums1[:side] for b in nums2[:side]), key=sum)[:k]
