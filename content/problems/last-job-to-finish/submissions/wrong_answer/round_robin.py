# Wrong: hands out the jobs in turns instead of to the worker that's free first.
class Solution:
    def finish_time(self, durations: list[int], k: int) -> int:
        return max(sum(durations[worker::k]) for worker in range(k))
