# Wrong: runs the whole job on one machine.
class Solution:
    def min_time(self, first: list[int], second: list[int], move_time: int) -> int:
        return min(sum(first), sum(second))
