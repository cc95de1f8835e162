# Wrong: removes the packages that require nothing, instead of those that nothing requires.
from collections import deque


class Solution:
    def count_removed(self, n: int, dependencies: list[list[int]], pinned: list[int]) -> int:
        needs = [[] for _ in range(n)]
        users = [0] * n
        for required, user in dependencies:
            needs[user].append(required)
            users[required] += 1
        for pkg in pinned:
            users[pkg] += 1  # a user that never goes away
        unused = deque(pkg for pkg in range(n) if users[pkg] == 0)
        removed = 0
        while unused:
            removed += 1
            for required in needs[unused.popleft()]:
                users[required] -= 1
                if users[required] == 0:
                    unused.append(required)
        return removed
