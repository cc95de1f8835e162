# Wrong: returns an order even when the prerequisites form a cycle.
class Solution:
    def find_order(self, num_courses: int, prerequisites: list[list[int]]) -> list[int]:
        requires: list[list[int]] = [[] for _ in range(num_courses)]
        for course, required in prerequisites:
            requires[course].append(required)
        visited = [False] * num_courses
        order: list[int] = []
        for start in range(num_courses):
            if visited[start]:
                continue
            visited[start] = True
            stack = [(start, iter(requires[start]))]
            while stack:
                course, rest = stack[-1]
                for required in rest:
                    if not visited[required]:
                        visited[required] = True
                        stack.append((required, iter(requires[required])))
                        break
                else:
                    order.append(course)
                    stack.pop()
        return order
