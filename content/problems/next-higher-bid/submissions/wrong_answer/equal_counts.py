# Wrong: treats an equal bid as a higher one.
class Solution:
    def next_higher(self, bids: list[int]) -> list[int]:
        result = [-1] * len(bids)
        waiting = []
        for i, bid in enumerate(bids):
            while waiting and bids[waiting[-1]] <= bid:
                result[waiting.pop()] = bid
            waiting.append(i)
        return result
