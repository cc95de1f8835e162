# Wrong: sends the messages in order of size instead of in the given order.
class Solution:
    def fewest_batches(self, sizes: list[int], limit: int) -> int:
        batches = 1
        used = 0
        for size in sorted(sizes):
            if used + size > limit:
                batches += 1
                used = 0
            used += size
        return batches
