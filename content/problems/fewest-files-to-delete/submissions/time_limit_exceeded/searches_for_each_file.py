# Too slow: searches all remaining files for the largest one after each deletion.
class Solution:
    def fewest_deletions(self, sizes: list[int], needed: int) -> int:
        deleted = 0
        while sizes and needed > 0:
            largest = max(sizes)
            sizes.remove(largest)
            needed -= largest
            deleted += 1
        return deleted if needed <= 0 else -1
