# Too slow: searches all requests again for each booking.
class Solution:
    def max_bookings(self, requests: list[list[int]], cleanup: int) -> int:
        ready_at = accepted = 0
        while ends := [end for start, end in requests if start >= ready_at]:
            accepted += 1
            ready_at = min(ends) + cleanup
        return accepted
