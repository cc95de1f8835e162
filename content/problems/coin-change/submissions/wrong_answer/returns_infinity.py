# Wrong: returns infinity instead of -1 when no combination works.
from math import inf


class Solution:
    def coin_change(self, coins: list[int], amount: int) -> int:
        impossible = inf
        fewest = [0] + [impossible] * amount
        for total in range(1, amount + 1):
            for coin in coins:
                if coin <= total:
                    fewest[total] = min(fewest[total], fewest[total - coin] + 1)
        return fewest[amount]
