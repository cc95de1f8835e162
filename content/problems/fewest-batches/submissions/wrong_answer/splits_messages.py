# Wrong: divides the total size by `limit`, as if messages could be split.
class Solution:
    def fewest_batches(self, sizes: list[int], limit: int) -> int:
        return (sum(sizes) + limit - 1) // limit
