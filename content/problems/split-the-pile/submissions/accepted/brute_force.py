class Solution:
    def count_piles(self, boxes: int, limit: int) -> int:
        def piles(size: int) -> int:
            if size <= limit:
                return 1
            third = (size + 2) // 3  # rounded up
            return piles(third) + piles(size - third)

        return piles(boxes)
