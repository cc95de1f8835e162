# Wrong: also splits a pile that has exactly as many boxes as the limit.
class Solution:
    def count_piles(self, boxes: int, limit: int) -> int:
        memo = {}

        def piles(size: int) -> int:
            if size < limit or size == 1:
                return 1
            if size not in memo:
                third = (size + 2) // 3
                memo[size] = piles(third) + piles(size - third)
            return memo[size]

        return piles(boxes)
