from itertools import compress, product


class Solution:
    def heaviest_set(self, edges: list[list[int]], weights: list[int]) -> int:
        heaviest = 0
        for chosen in product((False, True), repeat=len(weights)):
            if not any(chosen[a] and chosen[b] for a, b in edges):
                heaviest = max(heaviest, sum(compress(weights, chosen)))
        return heaviest
