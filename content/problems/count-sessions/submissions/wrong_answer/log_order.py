# Wrong: compares the clicks in the order of the array instead of in order of time.
class Solution:
    def count_sessions(self, times: list[int], timeout: int) -> int:
        sessions = 1
        for i in range(1, len(times)):
            if times[i] - times[i - 1] > timeout:
                sessions += 1
        return sessions
