class Solution:
    def blocked_jobs(self, n: int, dependencies: list[list[int]]) -> list[int]:
        """Checks all dependencies in each round, and runs the jobs that wait for nothing."""
        left = set(range(n))
        while True:
            waiting = {job for job, required in dependencies if required in left}
            if waiting == left:
                return sorted(left)
            left = waiting
