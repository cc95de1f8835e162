class Solution:
    def min_time(self, first: list[int], second: list[int], move_time: int) -> int:
        on_first = on_second = 0  # the minimum time so far, ending on each machine
        for i in range(len(first)):
            next_first = first[i] + min(on_first, on_second + move_time)
            next_second = second[i] + min(on_second, on_first + move_time)
            on_first, on_second = next_first, next_second
        return min(on_first, on_second)
