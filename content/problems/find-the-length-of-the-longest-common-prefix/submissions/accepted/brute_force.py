class Solution:
    def longest_common_prefix(self, arr1: list[int], arr2: list[int]) -> int:
        longest = 0
        for a in map(str, arr1):
            for b in map(str, arr2):
                shared = 0
                while shared < min(len(a), len(b)) and a[shared] == b[shared]:
                    shared += 1
                longest = max(longest, shared)
        return longest
