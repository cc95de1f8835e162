# Wrong: counts only the broken service and its direct callers.
class Solution:
    def count_affected(self, n: int, calls: list[list[int]], broken: int) -> int:
        return 1 + sum(callee == broken for _, callee in calls)
