# Wrong: starts runs in input order instead of from the smallest remaining card.
from collections import Counter


class Solution:
    def is_n_straight_hand(self, hand: list[int], group_size: int) -> bool:
        counts = Counter(hand)
        for first in list(counts):
            runs = counts[first]
            if runs == 0:
                continue
            for card in range(first, first + group_size):
                if counts[card] < runs:
                    return False
                counts[card] -= runs
        return True
