# Wrong: counts the ready jobs only after a job has run, and misses a choice at the very start.
from collections import deque


class Solution:
    def has_only_one_order(self, n: int, dependencies: list[list[int]]) -> bool:
        unlocks = [[] for _ in range(n)]
        indegree = [0] * n
        for job, required in dependencies:
            unlocks[required].append(job)
            indegree[job] += 1
        ready = deque(job for job in range(n) if indegree[job] == 0)
        while ready:
            for later in unlocks[ready.popleft()]:
                indegree[later] -= 1
                if indegree[later] == 0:
                    ready.append(later)
            if len(ready) > 1:
                return False
        return True
