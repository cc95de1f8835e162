# Wrong: checks only that exactly one job can run first, and misses later choices.
class Solution:
    def has_only_one_order(self, n: int, dependencies: list[list[int]]) -> bool:
        return n - len({job for job, _ in dependencies}) == 1
