# Wrong: keeps only one partial sum for each amount, so it loses sums that other coins would
# complete.
class Solution:
    def coinChange(self, coins, amount):
        # for each amount, the fullest sum so far, and then the fewest coins
        filled, count = [0] * (amount + 1), [0] * (amount + 1)
        for c in sorted(coins, reverse=True):
            for a in range(c, amount + 1):
                f, k = filled[a - c] + c, count[a - c] + 1
                if f > filled[a] or k < count[a]:
                    filled[a], count[a] = f, k
        return count[amount] if filled[amount] == amount else -1
