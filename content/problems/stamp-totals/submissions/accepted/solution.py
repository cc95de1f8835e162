class Solution:
    def count_totals(self, stamps: list[int]) -> int:
        largest = sum(stamps)
        reachable = [True] + [False] * largest
        for stamp in stamps:
            for total in range(largest, stamp - 1, -1):  # downward: each stamp once
                reachable[total] = reachable[total] or reachable[total - stamp]
        return reachable.count(True) - 1  # 0 doesn't count
