# Wrong: reports a cycle when two separate paths lead to the same course.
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
            return True

        for course in range(num_courses):
            path.clear()
            if not can_take(course):
                return False
        return True
