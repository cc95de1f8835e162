from math import inf


class Solution:
    def network_delay_time(self, times: list[list[int]], n: int, k: int) -> int:
        earliest = [inf] * (n + 1)
        earliest[k] = 0
        for _ in range(n - 1):
            for start, end, delay in times:
                earliest[end] = min(earliest[end], earliest[start] + delay)
        last = max(earliest[1:])
        return -1 if last == inf else int(last)
