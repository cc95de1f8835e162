from itertools import pairwise


class Solution:
    def partition(self, s: str) -> list[list[str]]:
        gaps = len(s) - 1
        ways = []
        for cuts in range(1 << gaps):  # bit i is set if there's a cut after letter i
            bounds = [0] + [i + 1 for i in range(gaps) if cuts >> i & 1] + [len(s)]
            pieces = [s[start:end] for start, end in pairwise(bounds)]
            if all(piece == piece[::-1] for piece in pieces):
                ways.append(pieces)
        return ways
