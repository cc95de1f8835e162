# Wrong: returns the highest later bid instead of the first higher one.
class Solution:
    def next_higher(self, bids: list[int]) -> list[int]:
        result = [-1] * len(bids)
        highest = 0
        for i in reversed(range(len(bids))):
            if highest > bids[i]:
                result[i] = highest
            highest = max(highest, bids[i])
        return result
