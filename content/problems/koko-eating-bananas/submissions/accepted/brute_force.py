class Solution:
    def min_eating_speed(self, piles: list[int], h: int) -> int:
        """Gives each remaining hour to the pile that needs the highest speed."""
        given = [1] * len(piles)
        speeds = piles.copy()
        for _ in range(h - len(piles)):
            busiest = speeds.index(max(speeds))
            if speeds[busiest] == 1:
                break
            given[busiest] += 1
            speeds[busiest] = (piles[busiest] + given[busiest] - 1) // given[busiest]  # rounds up
        return max(speeds)
