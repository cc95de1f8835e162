# Wrong: always copies the largest file that still fits.
class Solution:
    def fill_disk(self, sizes: list[int], capacity: int) -> int:
        used = 0
        for size in sorted(sizes, reverse=True):
            if used + size <= capacity:
                used += size
        return used
