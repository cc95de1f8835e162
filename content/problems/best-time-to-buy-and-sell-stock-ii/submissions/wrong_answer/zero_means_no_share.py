# Wrong: treats a share bought at a price of 0 as no share at all.
class Solution:
    def max_profit(self, prices):
        profit = paid = 0
        for today, tomorrow in zip(prices, prices[1:] + [-1]):
            if not paid and tomorrow > today:
                paid = today
            elif paid and tomorrow < today:
                profit += today - paid
                paid = 0
        return profit
