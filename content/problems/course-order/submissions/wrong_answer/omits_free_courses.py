# Wrong: leaves out courses that have no prerequisites.
from collections import defaultdict


class Solution:
    def find_order(self, num_courses: int, prerequisites: list[list[int]]) -> list[int]:
        requires = defaultdict(list)
        for course, required in prerequisites:
            requires[course].append(required)
        path: set[int] = set()
        done: set[int] = set()
        order: list[int] = []

        def take(course: int) -> bool:
            if course in path:
                return False
            if course in done or not requires[course]:
                return True
            path.add(course)
            if not all(take(required) for required in requires[course]):
                return False
            path.remove(course)
            done.add(course)
            order.append(course)
            return True

        return order if all(take(course) for course in range(num_courses)) else []
