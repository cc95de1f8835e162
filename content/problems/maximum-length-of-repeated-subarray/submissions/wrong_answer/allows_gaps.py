# Wrong: finds the longest common subsequence, which doesn't have to be contiguous.
class Solution:
    def find_length(self, nums1: list[int], nums2: list[int]) -> int:
        previous = [0] * (len(nums2) + 1)
        for value in nums1:
            row = [0]
            for j, other in enumerate(nums2):
                row.append(previous[j] + 1 if value == other else max(row[j], previous[j + 1]))
            previous = row
        return previous[-1]
