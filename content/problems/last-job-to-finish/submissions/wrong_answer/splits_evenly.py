# Wrong: assumes that the work can be spread evenly over the workers.
class Solution:
    def finish_time(self, durations: list[int], k: int) -> int:
        return max(max(durations), (sum(durations) + k - 1) // k)
