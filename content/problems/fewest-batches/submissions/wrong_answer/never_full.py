# Wrong: starts a new batch when a message would fill the current one exactly.
class Solution:
    def fewest_batches(self, sizes: list[int], limit: int) -> int:
        batches = 1
        used = 0
        for size in sizes:
            if used + size >= limit:
                batches += 1
                used = 0
            used += size
        return batches
