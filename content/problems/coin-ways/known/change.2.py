class Solution(Solution):
    def count_ways(self, coins, amount):
        return self.change(amount, coins)
