# Wrong: returns the index of the higher bid instead of its amount.
class Solution:
    def next_higher(self, bids: list[int]) -> list[int]:
        result = [-1] * len(bids)
        waiting = []
        for i, bid in enumerate(bids):
            while waiting and bids[waiting[-1]] < bid:
                result[waiting.pop()] = i
            waiting.append(i)
        return result
