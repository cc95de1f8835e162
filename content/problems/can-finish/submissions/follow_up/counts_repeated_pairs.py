# Counts a repeated pair each time, but keeps it only once in the set of waiting jobs.
class Solution:
    def can_finish(self, jobs: int, dependencies: list[list[int]]) -> bool:
        waiting = [set() for _ in range(jobs)]
        missing = [0] * jobs
        for job, required in dependencies:
            waiting[required].add(job)
            missing[job] += 1
        finished = [job for job in range(jobs) if missing[job] == 0]
        for required in finished:
            for job in waiting[required]:
                missing[job] -= 1
                if missing[job] == 0:
                    finished.append(job)
        return len(finished) == jobs
