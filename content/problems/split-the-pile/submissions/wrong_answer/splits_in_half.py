# Wrong: splits each pile in half instead of taking a third.
class Solution:
    def count_piles(self, boxes: int, limit: int) -> int:
        memo = {}

        def piles(size: int) -> int:
            if size <= limit:
                return 1
            if size not in memo:
                half = (size + 1) // 2
                memo[size] = piles(half) + piles(size - half)
            return memo[size]

        return piles(boxes)
