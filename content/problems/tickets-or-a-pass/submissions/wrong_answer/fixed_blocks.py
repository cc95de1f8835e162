# Wrong: only considers passes that start on a multiple of the pass's length.
class Solution:
    def min_fare(self, fares: list[int], pass_price: int, pass_days: int) -> int:
        starts = range(0, len(fares), pass_days)
        return sum(min(pass_price, sum(fares[i : i + pass_days])) for i in starts)
