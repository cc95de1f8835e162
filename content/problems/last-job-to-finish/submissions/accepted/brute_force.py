class Solution:
    def finish_time(self, durations: list[int], k: int) -> int:
        """Scans all workers for each job."""
        free_at = [0] * k
        for duration in durations:
            first = free_at.index(min(free_at))
            free_at[first] += duration
        return max(free_at)
