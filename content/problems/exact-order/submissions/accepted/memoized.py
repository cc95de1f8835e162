from functools import cache


class Solution:
    def can_fill(self, packs: list[int], order: int) -> bool:
        @cache
        def fills(left: int) -> bool:
            if left <= 0:
                return left == 0
            for size in packs:
                if fills(left - size):
                    return True
            return False

        return fills(order)
