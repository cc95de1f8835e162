class Solution:
    def minimum_time(self, n: int, relations: list[list[int]], time: list[int]) -> int:
        # Start everything at once, and keep postponing courses that start too early.
        finish = [0] + time
        for _ in range(n):
            for earlier, later in relations:
                finish[later] = max(finish[later], finish[earlier] + time[later - 1])
        return max(finish)
