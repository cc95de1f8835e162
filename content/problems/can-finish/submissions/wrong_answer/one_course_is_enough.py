# Wrong: returns `true` as soon as one course can be finished.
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
            if not all(can_take(required) for required in requires[course]):
                return False
            path.remove(course)
            requires[course] = []
            return True

        return any(can_take(course) for course in range(num_courses))
