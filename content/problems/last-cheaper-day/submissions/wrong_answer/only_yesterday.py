# Wrong: only looks at the day right before.
class Solution:
    def last_cheaper_day(self, prices: list[int]) -> list[int]:
        return [
            day - 1 if day > 0 and prices[day - 1] < price else -1
            for day, price in enumerate(prices)
        ]
