class Solution:
    def find_order(self, num_courses: int, prerequisites: list[list[int]]) -> list[int]:
        remaining = set(range(num_courses))
        order = []
        while remaining:
            blocked = {course for course, needed in prerequisites if needed in remaining}
            free = remaining - blocked
            if not free:
                return []
            course = min(free)
            remaining.remove(course)
            order.append(course)
        return order
