# Wrong: assumes the last course in topological order ends last.
class Solution:
    def minimum_time(self, n: int, relations: list[list[int]], time: list[int]) -> int:
        dependents = [[] for _ in range(n)]
        waiting_for = [0] * n
        for a, b in relations:
            dependents[a - 1].append(b - 1)
            waiting_for[b - 1] += 1
        finish = list(time)
        ready = [course for course in range(n) if waiting_for[course] == 0]
        for course in ready:
            for later in dependents[course]:
                finish[later] = max(finish[later], finish[course] + time[later])
                waiting_for[later] -= 1
                if waiting_for[later] == 0:
                    ready.append(later)
        return finish[ready[-1]]
