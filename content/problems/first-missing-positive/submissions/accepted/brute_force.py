class Solution:
    def first_missing_positive(self, nums: list[int]) -> int:
        candidate = 1
        while candidate in nums:  # scans the list
            candidate += 1
        return candidate
