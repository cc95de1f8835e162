# Wrong: compares the arrays as text, so `1,2` matches part of `11,22`.
class Solution:
    def find_length(self, nums1: list[int], nums2: list[int]) -> int:
        text = ",".join(map(str, nums2))
        longest = 0
        for end in range(len(nums1)):
            if ",".join(map(str, nums1[end - longest : end + 1])) in text:
                longest += 1
        return longest
