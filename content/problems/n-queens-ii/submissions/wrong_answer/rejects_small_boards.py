# Wrong: assumes no board smaller than 4 × 4 works, but 1 × 1 does.
class Solution:
    def total_n_queens(self, n: int) -> int:
        def count(columns: int, left: int, right: int) -> int:
            if columns == 0:
                return 1
            total = 0
            safe = columns & ~(left | right)
            while safe:
                queen = safe & -safe
                safe ^= queen
                total += count(columns ^ queen, (left | queen) << 1, (right | queen) >> 1)
            return total

        if n < 4:
            return 0
        return count((1 << n) - 1, 0, 0)
