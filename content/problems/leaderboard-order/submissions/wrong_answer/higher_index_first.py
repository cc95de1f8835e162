# Wrong: ranks the higher index first when both points and time are equal.
class Solution:
    def leaderboard(self, points: list[int], seconds: list[int]) -> list[int]:
        players = range(len(points))
        return sorted(players, key=lambda i: (-points[i], seconds[i], -i))
