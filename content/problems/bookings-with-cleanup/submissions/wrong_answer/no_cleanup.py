# Wrong: leaves no time for the cleanup.
class Solution:
    def max_bookings(self, requests: list[list[int]], cleanup: int) -> int:
        ready_at = accepted = 0
        for start, end in sorted(requests, key=lambda request: request[1]):
            if start >= ready_at:
                accepted += 1
                ready_at = end
        return accepted
