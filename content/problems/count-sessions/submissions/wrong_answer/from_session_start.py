# Wrong: measures the timeout from the session's first click instead of from the previous click.
class Solution:
    def count_sessions(self, times: list[int], timeout: int) -> int:
        times.sort()
        sessions, start = 1, times[0]
        for time in times:
            if time - start > timeout:
                sessions += 1
                start = time
        return sessions
