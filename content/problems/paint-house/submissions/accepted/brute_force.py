class Solution:
    def min_cost(self, costs: list[list[int]]) -> int:
        def paint(house: int, previous: int) -> int:
            if house == len(costs):
                return 0
            return min(
                cost + paint(house + 1, color)
                for color, cost in enumerate(costs[house])
                if color != previous
            )

        return paint(0, -1)
