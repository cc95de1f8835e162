# Wrong: lets Koko move on to the next pile within the same hour.
class Solution:
    def min_eating_speed(self, piles: list[int], h: int) -> int:
        return -(-sum(piles) // h)
