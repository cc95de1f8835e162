# Wrong: returns the number of files instead of -1 when deleting all of them isn't enough.
class Solution:
    def fewest_deletions(self, sizes: list[int], needed: int) -> int:
        freed = 0
        for deleted, size in enumerate(sorted(sizes, reverse=True), start=1):
            freed += size
            if freed >= needed:
                return deleted
        return len(sizes)
