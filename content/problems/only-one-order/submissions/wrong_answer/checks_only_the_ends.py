# Wrong: checks only that exactly one job can run first and exactly one can run last.
class Solution:
    def has_only_one_order(self, n: int, dependencies: list[list[int]]) -> bool:
        first = n - len({job for job, _ in dependencies})
        last = n - len({required for _, required in dependencies})
        return first == 1 and last == 1
