# Wrong: follows only the first prerequisite of each course.
from collections import defaultdict


class Solution:
    def can_finish(self, num_courses: int, prerequisites: list[list[int]]) -> bool:
        requires = defaultdict(list)
        for course, required in prerequisites:
            requires[course].append(required)
        path: set[int] = set()

        def can_take(course: int) -> bool:
            if course in path:
                return False
            if not requires[course]:
                return True
            path.add(course)
            if not can_take(requires[course][0]):
                return False
            path.remove(course)
            requires[course] = []
            return True

        return all(can_take(course) for course in range(num_courses))
