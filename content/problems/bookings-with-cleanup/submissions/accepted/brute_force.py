class Solution:
    def max_bookings(self, requests: list[list[int]], cleanup: int) -> int:
        """Tries every request that fits as the next booking."""

        def most_from(ready_at):
            best = 0
            for start, end in requests:
                if start >= ready_at:
                    best = max(best, 1 + most_from(end + cleanup))
            return best

        return most_from(0)
