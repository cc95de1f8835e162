# Wrong: finds cycles of one or two courses, but not longer ones.
class Solution:
    def can_finish(self, num_courses: int, prerequisites: list[list[int]]) -> bool:
        pairs = {(job, required) for job, required in prerequisites}
        return not any((required, job) in pairs for job, required in pairs)
