class Solution:
    def next_higher(self, bids: list[int]) -> list[int]:
        """Scans to the right of each bid."""
        result = [-1] * len(bids)
        for i, bid in enumerate(bids):
            for j in range(i + 1, len(bids)):
                if bids[j] > bid:
                    result[i] = bids[j]
                    break
        return result
