class Solution:
    def fewest_deletions(self, sizes: list[int], needed: int) -> int:
        """Tries both keeping and deleting each file."""
        impossible = len(sizes) + 1

        def fewest_from(i, missing):
            if missing <= 0:
                return 0
            if i == len(sizes):
                return impossible
            keep = fewest_from(i + 1, missing)
            delete = 1 + fewest_from(i + 1, missing - sizes[i])
            return min(keep, delete)

        best = fewest_from(0, needed)
        return best if best < impossible else -1
