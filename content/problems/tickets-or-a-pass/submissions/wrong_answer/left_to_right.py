# Wrong: pays only for the first day, as if all later days were free.
class Solution:
    def min_fare(self, fares: list[int], pass_price: int, pass_days: int) -> int:
        n = len(fares)
        best = [0] * (n + 1)
        for i in range(n):
            with_ticket = fares[i] + best[i + 1]
            with_pass = pass_price + best[min(i + pass_days, n)]
            best[i] = min(with_ticket, with_pass)
        return best[0]
