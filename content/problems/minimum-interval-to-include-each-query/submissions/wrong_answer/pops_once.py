# Wrong: discards at most one interval per query, so it can pick one that has already ended.
from heapq import heappop, heappush


class Solution:
    def min_interval(self, intervals: list[list[int]], queries: list[int]) -> list[int]:
        waiting = sorted(intervals, reverse=True)
        started: list[tuple[int, int]] = []
        answers = {}
        for query in sorted(queries):
            while waiting and waiting[-1][0] <= query:
                left, right = waiting.pop()
                heappush(started, (right - left + 1, right))
            if started and started[0][1] < query:
                heappop(started)
            answers[query] = started[0][0] if started else -1
        return [answers[query] for query in queries]
