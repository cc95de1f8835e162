class Solution:
    def count_piles(self, boxes: int, limit: int) -> int:
        memo = {}

        def piles(size: int) -> int:
            if size <= limit:
                return 1
            if size not in memo:
                third = (size + 2) // 3  # rounded up
                memo[size] = piles(third) + piles(size - third)
            return memo[size]

        return piles(boxes)
