class Solution:
    def can_fill(self, packs: list[int], order: int) -> bool:
        def fills(i: int, left: int) -> bool:
            if left == 0:
                return True
            if left < 0 or i == len(packs):
                return False
            return fills(i, left - packs[i]) or fills(i + 1, left)

        return fills(0, order)
