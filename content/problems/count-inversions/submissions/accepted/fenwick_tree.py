class FenwickTree:
    """Counts events by rank, from 1. Node i covers as many ranks up to i as its lowest set bit."""

    def __init__(self, ranks: int):
        self._counts = [0] * (ranks + 1)

    def add(self, rank: int) -> None:
        while rank < len(self._counts):
            self._counts[rank] += 1
            rank += rank & -rank

    def up_to(self, rank: int) -> int:
        count = 0
        while rank > 0:
            count += self._counts[rank]
            rank &= rank - 1
        return count


class Solution:
    def count_inversions(self, times: list[int]) -> int:
        ranks = {time: rank for rank, time in enumerate(sorted(set(times)), start=1)}
        arrived = FenwickTree(len(ranks))
        inversions = 0
        for i, time in enumerate(times):
            # All earlier events, minus those that aren't larger.
            inversions += i - arrived.up_to(ranks[time])
            arrived.add(ranks[time])
        return inversions
