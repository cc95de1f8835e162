# Wrong: removes everything that no pinned package needs, even packages that require each other.
class Solution:
    def count_removed(self, n: int, dependencies: list[list[int]], pinned: list[int]) -> int:
        needs = [[] for _ in range(n)]
        for user, required in dependencies:
            needs[user].append(required)
        kept = set(pinned)
        stack = list(pinned)
        while stack:
            for required in needs[stack.pop()]:
                if required not in kept:
                    kept.add(required)
                    stack.append(required)
        return n - len(kept)
