# Wrong: misses matches that start later in `nums2` than in `nums1`.
class Solution:
    def find_length(self, nums1: list[int], nums2: list[int]) -> int:
        longest = 0
        for shift in range(len(nums1)):
            run = 0
            for a, b in zip(nums1[shift:], nums2):
                run = run + 1 if a == b else 0
                longest = max(longest, run)
        return longest
