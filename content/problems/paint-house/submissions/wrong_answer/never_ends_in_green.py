# Wrong: never paints the last house green.
class Solution:
    def min_cost(self, costs: list[list[int]]) -> int:
        red = blue = green = 0
        for cost in costs:
            red, blue, green = (
                cost[0] + min(blue, green),
                cost[1] + min(red, green),
                cost[2] + min(red, blue),
            )
        return min(red, blue)
