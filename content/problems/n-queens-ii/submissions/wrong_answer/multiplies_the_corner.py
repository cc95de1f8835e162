# Wrong: assumes every column of the first row leads to the same count.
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

        return n * count((1 << n) - 2, 2, 0)
