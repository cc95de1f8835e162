# Wrong: treats a day with the same price as cheaper.
class Solution:
    def last_cheaper_day(self, prices: list[int]) -> list[int]:
        result = []
        candidates = []
        for day, price in enumerate(prices):
            while candidates and prices[candidates[-1]] > price:
                candidates.pop()
            result.append(candidates[-1] if candidates else -1)
            candidates.append(day)
        return result
