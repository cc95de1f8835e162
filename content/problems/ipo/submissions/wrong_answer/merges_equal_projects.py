# Wrong: treats projects with the same capital and profit as one project.
import heapq


class Solution:
    def find_maximized_capital(self, k: int, w: int, profits: list[int], capital: list[int]) -> int:
        locked = sorted(set(zip(capital, profits)), reverse=True)
        available = []
        for _ in range(k):
            while locked and locked[-1][0] <= w:
                _, profit = locked.pop()
                heapq.heappush(available, -profit)
            if not available:
                break
            w -= heapq.heappop(available)
        return w
