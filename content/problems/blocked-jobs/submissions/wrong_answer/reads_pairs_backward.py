# Wrong: reads each pair backward, as if the second job required the first.
from collections import deque


class Solution:
    def blocked_jobs(self, n: int, dependencies: list[list[int]]) -> list[int]:
        unlocks = [[] for _ in range(n)]
        indegree = [0] * n
        for required, job in dependencies:
            unlocks[required].append(job)
            indegree[job] += 1
        ready = deque(job for job in range(n) if indegree[job] == 0)
        while ready:
            for later in unlocks[ready.popleft()]:
                indegree[later] -= 1
                if indegree[later] == 0:
                    ready.append(later)
        return [job for job in range(n) if indegree[job] > 0]
