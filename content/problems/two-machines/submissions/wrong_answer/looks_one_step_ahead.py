# Wrong: moves only when the very next step makes up for the move.
class Solution:
    def min_time(self, first: list[int], second: list[int], move_time: int) -> int:
        here, there = (first, second) if first[0] <= second[0] else (second, first)
        total = 0
        for i in range(len(first)):
            if there[i] + move_time < here[i]:
                here, there = there, here
                total += move_time
            total += here[i]
        return total
