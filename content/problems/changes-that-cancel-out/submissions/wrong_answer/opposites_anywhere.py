# Wrong: looks for a change and its opposite anywhere in the array, instead of for a consecutive run.
class Solution:
    def cancels_out(self, changes: list[int]) -> bool:
        values = set(changes)
        return any(-change in values for change in changes)
