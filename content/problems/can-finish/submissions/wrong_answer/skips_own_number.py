from collections import deque


# Wrong: ignores a course that requires itself.
class Solution:
    def can_finish(self, num_courses: int, prerequisites: list[list[int]]) -> bool:
        waits_for = [0] * num_courses
        waiting: list[list[int]] = [[] for _ in range(num_courses)]
        for job, required in prerequisites:
            if job != required:
                waiting[required].append(job)
                waits_for[job] += 1
        free = deque(job for job in range(num_courses) if waits_for[job] == 0)
        finished = 0
        while free:
            required = free.popleft()
            finished += 1
            for job in waiting[required]:
                waits_for[job] -= 1
                if waits_for[job] == 0:
                    free.append(job)
        return finished == num_courses
