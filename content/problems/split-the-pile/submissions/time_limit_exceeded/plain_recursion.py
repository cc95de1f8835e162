# Too slow: makes a call for every pile, although most have the same size as an earlier one.
class Solution:
    def count_piles(self, boxes: int, limit: int) -> int:
        def piles(size: int) -> int:
            if size <= limit:
                return 1
            third = (size + 2) // 3
            return piles(third) + piles(size - third)

        return piles(boxes)
