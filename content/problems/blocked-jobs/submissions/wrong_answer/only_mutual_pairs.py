# Wrong: reports only jobs that directly require each other.
class Solution:
    def blocked_jobs(self, n: int, dependencies: list[list[int]]) -> list[int]:
        pairs = {(job, required) for job, required in dependencies}
        return sorted({job for job, required in pairs if (required, job) in pairs})
