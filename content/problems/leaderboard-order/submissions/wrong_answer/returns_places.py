# Wrong: returns each player's place instead of the players in order of place.
class Solution:
    def leaderboard(self, points: list[int], seconds: list[int]) -> list[int]:
        order = sorted(range(len(points)), key=lambda i: (-points[i], seconds[i]))
        places = [0] * len(points)
        for place, player in enumerate(order):
            places[player] = place
        return places
