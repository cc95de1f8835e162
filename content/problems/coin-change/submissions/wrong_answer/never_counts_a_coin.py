# Wrong: returns 0 for every amount it can pay, without counting the coins.
class Solution:
    def coin_change(self, coins: list[int], amount: int) -> int:
        impossible = amount + 1
        fewest = [0] + [impossible] * amount
        for total in range(1, amount + 1):
            for coin in coins:
                if coin <= total:
                    fewest[total] = min(fewest[total], fewest[total - coin])
        return -1 if fewest[amount] >= impossible else fewest[amount]
