from itertools import permutations


# Too slow: tries every order of the calls: n! of them.
class Solution:
    def least_interval(self, tasks: str, cooldown: int) -> int:
        def seconds(order):
            ready, time = {}, 0
            for task in order:
                time = max(time, ready.get(task, 0)) + 1
                ready[task] = time + cooldown
            return time

        return min(map(seconds, permutations(tasks)))
