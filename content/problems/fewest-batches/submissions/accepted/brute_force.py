class Solution:
    def fewest_batches(self, sizes: list[int], limit: int) -> int:
        """Tries every place where a batch can end."""

        def fewest_from(first):
            best = len(sizes) - first  # one batch per message
            used = 0
            for last in range(first, len(sizes)):
                used += sizes[last]
                if used > limit:
                    break
                best = min(best, 1 + fewest_from(last + 1))
            return best

        return fewest_from(0)
