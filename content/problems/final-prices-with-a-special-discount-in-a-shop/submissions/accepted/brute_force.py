class Solution:
    def final_prices(self, prices: list[int]) -> list[int]:
        result = prices.copy()
        for i in range(len(prices)):
            for j in range(i + 1, len(prices)):
                if prices[j] <= prices[i]:
                    result[i] -= prices[j]
                    break
        return result
