# Wrong: removes a pinned package when the last package that requires it goes away.
from collections import deque


class Solution:
    def count_removed(self, n: int, dependencies: list[list[int]], pinned: list[int]) -> int:
        needs = [[] for _ in range(n)]
        users = [0] * n
        for user, required in dependencies:
            needs[user].append(required)
            users[required] += 1
        kept = set(pinned)
        unused = deque(pkg for pkg in range(n) if users[pkg] == 0 and pkg not in kept)
        removed = 0
        while unused:
            removed += 1
            for required in needs[unused.popleft()]:
                users[required] -= 1
                if users[required] == 0:
                    unused.append(required)
        return removed
