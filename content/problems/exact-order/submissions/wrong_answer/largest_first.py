# Wrong: always takes the largest pack that fits, and never reconsiders.
class Solution:
    def can_fill(self, packs: list[int], order: int) -> bool:
        for size in sorted(packs, reverse=True):
            order %= size
        return order == 0
