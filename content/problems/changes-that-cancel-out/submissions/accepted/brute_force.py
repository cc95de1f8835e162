class Solution:
    def cancels_out(self, changes: list[int]) -> bool:
        """Adds up every run."""
        for first in range(len(changes)):
            total = 0
            for change in changes[first:]:
                total += change
                if total == 0:
                    return True
        return False
