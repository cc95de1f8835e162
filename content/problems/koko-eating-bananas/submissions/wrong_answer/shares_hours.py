# Wrong: lets Koko move on to the next pile within the same hour.
class Solution:
    def min_eating_speed(self, piles: list[int], h: int) -> int:
        low, high = 1, max(piles)
        while low < high:
            rate = (low + high) // 2
            needed, free = 0, 0
            for backlog in piles:
                rest = max(0, backlog - free)
                free = max(0, free - backlog)
                if rest:
                    needed += -(-rest // rate)
                    free = -rest % rate
            if needed <= h:
                high = rate
            else:
                low = rate + 1
        return low
