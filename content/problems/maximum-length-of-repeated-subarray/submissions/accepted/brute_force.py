class Solution:
    def find_length(self, nums1: list[int], nums2: list[int]) -> int:
        m, n = len(nums1), len(nums2)
        longest = 0
        for i in range(m):
            for j in range(n):
                length = 0
                while i + length < m and j + length < n and nums1[i + length] == nums2[j + length]:
                    length += 1
                longest = max(longest, length)
        return longest
