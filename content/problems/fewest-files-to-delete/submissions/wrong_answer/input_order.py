# Wrong: deletes the files in the order of the array.
class Solution:
    def fewest_deletions(self, sizes: list[int], needed: int) -> int:
        freed = 0
        for deleted, size in enumerate(sizes, start=1):
            freed += size
            if freed >= needed:
                return deleted
        return -1
