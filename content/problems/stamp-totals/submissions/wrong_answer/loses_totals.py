# Wrong: forgets earlier totals that can't be made with the newest stamp.
class Solution:
    def count_totals(self, stamps: list[int]) -> int:
        largest = sum(stamps)
        reachable = [True] + [False] * largest
        for stamp in stamps:
            for total in range(largest, stamp - 1, -1):
                reachable[total] = reachable[total - stamp]
        return reachable.count(True) - 1
