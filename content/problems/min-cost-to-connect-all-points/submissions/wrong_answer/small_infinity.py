# Wrong: assumes no cable costs more than two million.
class Solution:
    def min_cost_connect_points(self, points: list[list[int]]) -> int:
        cost = {(x, y): 2_000_000 for x, y in points[1:]}
        new_x, new_y = points[0]
        total = 0
        while cost:
            for x, y in cost:
                cost[x, y] = min(cost[x, y], abs(x - new_x) + abs(y - new_y))
            new_x, new_y = min(cost, key=cost.get)
            total += cost.pop((new_x, new_y))
        return total
