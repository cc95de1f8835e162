# Wrong: starts the longest jobs first instead of keeping their order.
from heapq import heappop, heappush


class Solution:
    def finish_time(self, durations: list[int], k: int) -> int:
        free_at = [0] * k
        for duration in sorted(durations, reverse=True):
            start = heappop(free_at)
            heappush(free_at, start + duration)
        return max(free_at)
