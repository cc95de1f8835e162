# Wrong: uses at most one pack of each size.
class Solution:
    def can_fill(self, packs: list[int], order: int) -> bool:
        reachable = [True] + [False] * order
        for size in packs:
            for total in range(order, size - 1, -1):
                reachable[total] = reachable[total] or reachable[total - size]
        return reachable[order]
