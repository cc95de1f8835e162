# Wrong: isn't satisfied with freeing exactly `needed` bytes.
class Solution:
    def fewest_deletions(self, sizes: list[int], needed: int) -> int:
        freed = 0
        for deleted, size in enumerate(sorted(sizes, reverse=True), start=1):
            freed += size
            if freed > needed:
                return deleted
        return -1
