# Wrong: misses runs that start with the first change.
class Solution:
    def cancels_out(self, changes: list[int]) -> bool:
        balance = 0
        seen = set()
        for change in changes:
            balance += change
            if balance in seen:
                return True
            seen.add(balance)
        return False
