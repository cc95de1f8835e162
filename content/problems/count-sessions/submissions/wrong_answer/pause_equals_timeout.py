# Wrong: starts a new session after a pause of exactly `timeout` seconds.
class Solution:
    def count_sessions(self, times: list[int], timeout: int) -> int:
        times.sort()
        sessions = 1
        for i in range(1, len(times)):
            if times[i] - times[i - 1] >= timeout:
                sessions += 1
        return sessions
