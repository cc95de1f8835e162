# Wrong: copies the smallest files first.
class Solution:
    def fill_disk(self, sizes: list[int], capacity: int) -> int:
        used = 0
        for size in sorted(sizes):
            if used + size <= capacity:
                used += size
        return used
