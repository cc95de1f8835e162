# Wrong: stops at the first item that doesn't fit, even if a later one is cheaper.
class Solution:
    def affordable_baskets(self, prices: list[int], budget: int) -> list[list[int]]:
        found, path = [], []

        def explore(start: int, left: int) -> None:
            found.append(path.copy())
            for i in range(start, len(prices)):
                if prices[i] > left:
                    break
                path.append(prices[i])
                explore(i + 1, left - prices[i])
                path.pop()

        explore(0, budget)
        return found
