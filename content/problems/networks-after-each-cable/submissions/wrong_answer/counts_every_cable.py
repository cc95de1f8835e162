# Wrong: subtracts 1 for every cable, even if its ends are already connected.
class Solution:
    def count_networks(self, n: int, cables: list[list[int]]) -> list[int]:
        return [n - 1 - i for i in range(len(cables))]
