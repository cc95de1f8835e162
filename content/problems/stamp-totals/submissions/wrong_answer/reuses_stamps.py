# Wrong: uses the same stamp more than once in a total.
class Solution:
    def count_totals(self, stamps: list[int]) -> int:
        largest = sum(stamps)
        reachable = [True] + [False] * largest
        for stamp in stamps:
            for total in range(stamp, largest + 1):
                reachable[total] = reachable[total] or reachable[total - stamp]
        return reachable.count(True) - 1
