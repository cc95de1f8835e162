class Solution:
    def count_sessions(self, times: list[int], timeout: int) -> int:
        """Searches the whole log for a click that came shortly before each one."""
        sessions = 0
        for time in set(times):
            if not any(time - timeout <= other < time for other in times):
                sessions += 1
        return sessions
