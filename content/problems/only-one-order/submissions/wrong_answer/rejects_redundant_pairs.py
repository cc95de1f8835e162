# Wrong: returns false whenever two jobs require the same one, even if their order is fixed.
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
            if len(ready) > 1 or len(unlocks[ready[0]]) > 1:
                return False
            for later in unlocks[ready.popleft()]:
                indegree[later] -= 1
                if indegree[later] == 0:
                    ready.append(later)
        return True
