class Solution:
    def leaderboard(self, points: list[int], seconds: list[int]) -> list[int]:
        """Counts the players who rank above each one."""
        keys = [(-points[i], seconds[i], i) for i in range(len(points))]
        players = [0] * len(points)
        for i, key in enumerate(keys):
            above = sum(other < key for other in keys)
            players[above] = i
        return players
