class Solution:
    def combine(self, n: int, k: int) -> list[list[int]]:
        """Goes through all subsets, and keeps those of size k."""
        combinations = []
        for mask in range(1 << n):
            if mask.bit_count() == k:
                combinations.append([bit + 1 for bit in range(n) if mask >> bit & 1])
        return combinations
