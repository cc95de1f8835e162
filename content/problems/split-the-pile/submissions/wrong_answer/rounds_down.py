# Wrong: rounds the third down instead of up.
class Solution:
    def count_piles(self, boxes: int, limit: int) -> int:
        memo = {}

        def piles(size: int) -> int:
            if size <= limit:
                return 1
            if size not in memo:
                third = max(1, size // 3)
                memo[size] = piles(third) + piles(size - third)
            return memo[size]

        return piles(boxes)
