# Wrong: treats a version as bad when its sum equals `limit` without exceeding it.
class Solution:
    def first_bad(self, n: int, periods: list[int], limit: int) -> int:
        def is_bad(version: int) -> bool:
            return sum(version // period for period in periods) >= limit

        low, high = 1, n
        while low < high:
            middle = (low + high) // 2
            if is_bad(middle):
                high = middle
            else:
                low = middle + 1
        return low
