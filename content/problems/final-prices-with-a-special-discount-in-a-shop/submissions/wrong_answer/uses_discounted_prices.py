# Wrong: uses the discounted prices of later items instead of their original prices.
class Solution:
    def final_prices(self, prices: list[int]) -> list[int]:
        for i in reversed(range(len(prices))):
            for j in range(i + 1, len(prices)):
                if prices[j] <= prices[i]:
                    prices[i] -= prices[j]
                    break
        return prices
