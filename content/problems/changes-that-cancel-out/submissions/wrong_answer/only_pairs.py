# Wrong: only finds runs of one or two changes.
class Solution:
    def cancels_out(self, changes: list[int]) -> bool:
        return 0 in changes or any(a + b == 0 for a, b in zip(changes, changes[1:]))
