# Wrong: lowers the count only if an end of the cable has no cable yet, so it misses a merge of two larger networks.
class Solution:
    def count_networks(self, n: int, cables: list[list[int]]) -> list[int]:
        plugged = set()
        networks = n
        counts = []
        for a, b in cables:
            if a not in plugged or b not in plugged:
                networks -= 1
            plugged.update((a, b))
            counts.append(networks)
        return counts
