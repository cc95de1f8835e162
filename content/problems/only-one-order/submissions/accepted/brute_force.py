class Solution:
    def has_only_one_order(self, n: int, dependencies: list[list[int]]) -> bool:
        """Checks all dependencies before each step, to find the jobs that are ready."""
        left = set(range(n))
        while left:
            ready = left - {job for job, required in dependencies if required in left}
            if len(ready) > 1:
                return False
            left -= ready
        return True
