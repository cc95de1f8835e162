class Solution:
    def last_cheaper_day(self, prices: list[int]) -> list[int]:
        """Scans backward from each day."""
        result = []
        for day, price in enumerate(prices):
            earlier = day - 1
            while earlier >= 0 and prices[earlier] >= price:
                earlier -= 1
            result.append(earlier)
        return result
