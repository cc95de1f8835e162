class Solution:
    def affordable_baskets(self, prices: list[int], budget: int) -> list[list[int]]:
        found, path = [], []

        def explore(start: int, left: int) -> None:
            found.append(path.copy())
            for i in range(start, len(prices)):
                if prices[i] > left:
                    continue  # a later item may still fit
                path.append(prices[i])
                explore(i + 1, left - prices[i])
                path.pop()

        explore(0, budget)
        return found
