class Solution:
    def min_fare(self, fares: list[int], pass_price: int, pass_days: int) -> int:
        def best(i: int) -> int:
            if i >= len(fares):
                return 0
            return min(fares[i] + best(i + 1), pass_price + best(i + pass_days))

        return best(0)
