class Solution:
    def can_fill(self, packs: list[int], order: int) -> bool:
        reachable = [True] + [False] * order
        for size in packs:
            for total in range(size, order + 1):  # upward: reuse the size
                reachable[total] = reachable[total] or reachable[total - size]
        return reachable[order]
