# Wrong: orders the times as text, so that 10 comes before 9.
class Solution:
    def count_sessions(self, times: list[int], timeout: int) -> int:
        times.sort(key=str)
        sessions = 1
        for i in range(1, len(times)):
            if times[i] - times[i - 1] > timeout:
                sessions += 1
        return sessions
