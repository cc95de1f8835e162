class Solution:
    def cancels_out(self, changes: list[int]) -> bool:
        balance = 0
        seen = {0}  # the empty prefix
        for change in changes:
            balance += change
            if balance in seen:
                return True
            seen.add(balance)
        return False
