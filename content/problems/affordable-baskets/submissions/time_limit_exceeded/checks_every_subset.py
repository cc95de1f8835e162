from itertools import combinations


# Too slow: builds every subset before it checks the total.
class Solution:
    def affordable_baskets(self, prices: list[int], budget: int) -> list[list[int]]:
        found = []
        for size in range(len(prices) + 1):
            for basket in combinations(prices, size):
                if sum(basket) <= budget:
                    found.append(list(basket))
        return found
