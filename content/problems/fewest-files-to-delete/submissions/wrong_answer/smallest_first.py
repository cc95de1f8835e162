# Wrong: deletes the smallest files first.
class Solution:
    def fewest_deletions(self, sizes: list[int], needed: int) -> int:
        freed = 0
        for deleted, size in enumerate(sorted(sizes), start=1):
            freed += size
            if freed >= needed:
                return deleted
        return -1
