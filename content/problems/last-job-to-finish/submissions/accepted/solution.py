from heapq import heappop, heappush


class Solution:
    def finish_time(self, durations: list[int], k: int) -> int:
        free_at = [0] * k  # equal values already form a heap
        for duration in durations:
            start = heappop(free_at)
            heappush(free_at, start + duration)
        return max(free_at)
