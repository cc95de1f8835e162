from itertools import pairwise, product


class Solution:
    def min_time(self, first: list[int], second: list[int], move_time: int) -> int:
        times = [first, second]

        def total(schedule: tuple[int, ...]) -> int:
            work = sum(times[machine][i] for i, machine in enumerate(schedule))
            moves = sum(a != b for a, b in pairwise(schedule))
            return work + moves * move_time

        return min(total(schedule) for schedule in product([0, 1], repeat=len(first)))
