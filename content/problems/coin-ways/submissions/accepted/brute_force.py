class Solution:
    def change(self, amount: int, coins: list[int]) -> int:
        """Tries every number of each coin, and takes the remainder at the end."""
        ways = [1] + [0] * amount
        for coin in coins:
            ways = [
                sum(ways[total - taken] for taken in range(0, total + 1, coin))
                for total in range(amount + 1)
            ]
        return ways[amount] % 1_000_000_007
