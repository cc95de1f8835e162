from itertools import pairwise


class Solution:
    def min_cut(self, s: str) -> int:
        gaps = len(s) - 1

        def is_valid(cuts: int) -> bool:
            bounds = [0] + [i + 1 for i in range(gaps) if cuts >> i & 1] + [len(s)]
            pieces = (s[start:end] for start, end in pairwise(bounds))
            return all(piece == piece[::-1] for piece in pieces)

        fewest = gaps
        for cuts in range(1 << gaps):  # bit i is set if there's a cut after letter i
            if cuts.bit_count() < fewest and is_valid(cuts):
                fewest = cuts.bit_count()
        return fewest
