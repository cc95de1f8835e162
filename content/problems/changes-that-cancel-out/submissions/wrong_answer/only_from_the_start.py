# Wrong: only finds runs that start with the first change.
class Solution:
    def cancels_out(self, changes: list[int]) -> bool:
        balance = 0
        seen = {0}
        for change in changes:
            balance += change
            if balance in seen:
                return True
        return False
