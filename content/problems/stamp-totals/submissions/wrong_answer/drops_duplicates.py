# Wrong: uses at most one stamp of each value.
class Solution:
    def count_totals(self, stamps: list[int]) -> int:
        largest = sum(stamps)
        reachable = [True] + [False] * largest
        for stamp in set(stamps):
            for total in range(largest, stamp - 1, -1):
                reachable[total] = reachable[total] or reachable[total - stamp]
        return reachable.count(True) - 1
