# Wrong: returns -1 when the largest files free more than `needed` bytes instead of exactly that many.
class Solution:
    def fewest_deletions(self, sizes: list[int], needed: int) -> int:
        freed = 0
        for deleted, size in enumerate(sorted(sizes, reverse=True), start=1):
            freed += size
            if freed == needed:
                return deleted
        return -1
