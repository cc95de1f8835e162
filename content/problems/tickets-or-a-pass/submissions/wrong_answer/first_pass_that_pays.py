# Wrong: buys a pass as soon as it's cheaper than the tickets that it replaces.
class Solution:
    def min_fare(self, fares: list[int], pass_price: int, pass_days: int) -> int:
        total = i = 0
        while i < len(fares):
            if pass_price < sum(fares[i : i + pass_days]):
                total += pass_price
                i += pass_days
            else:
                total += fares[i]
                i += 1
        return total
