# Wrong: can return a day that wasn't cheaper, when it has to look back past several days.
class Solution:
    def last_cheaper_day(self, prices: list[int]) -> list[int]:
        result = []
        candidates = []
        for day, price in enumerate(prices):
            if candidates and prices[candidates[-1]] >= price:
                candidates.pop()
            result.append(candidates[-1] if candidates else -1)
            candidates.append(day)
        return result
