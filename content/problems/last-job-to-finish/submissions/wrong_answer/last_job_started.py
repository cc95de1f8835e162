# Wrong: returns the time when the last job in the array ends, though an earlier one is still running.
from heapq import heappop, heappush


class Solution:
    def finish_time(self, durations: list[int], k: int) -> int:
        free_at = [0] * k
        for duration in durations:
            start = heappop(free_at)
            heappush(free_at, start + duration)
        return start + duration
