class Solution:
    def min_cost_connect_points(self, points: list[list[int]]) -> int:
        def cable(i: int, j: int) -> int:
            return abs(points[i][0] - points[j][0]) + abs(points[i][1] - points[j][1])

        connected = {0}
        outside = set(range(1, len(points)))
        total = 0
        while outside:
            cheapest, closest = min((cable(i, j), j) for i in connected for j in outside)
            outside.remove(closest)
            connected.add(closest)
            total += cheapest
        return total
