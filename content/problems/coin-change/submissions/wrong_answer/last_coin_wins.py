# Wrong: commits to the last coin that fits instead of taking the minimum over all coins.
class Solution:
    def coin_change(self, coins: list[int], amount: int) -> int:
        impossible = amount + 1
        fewest = [0] + [impossible] * amount
        for total in range(1, amount + 1):
            for coin in coins:
                if coin <= total:
                    fewest[total] = fewest[total - coin] + 1
        return -1 if fewest[amount] >= impossible else fewest[amount]
