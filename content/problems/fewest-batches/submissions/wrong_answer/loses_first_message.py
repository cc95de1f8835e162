# Wrong: leaves out the size of the message that starts a new batch.
class Solution:
    def fewest_batches(self, sizes: list[int], limit: int) -> int:
        batches = 1
        used = 0
        for size in sizes:
            if used + size > limit:
                batches += 1
                used = 0
            else:
                used += size
        return batches
