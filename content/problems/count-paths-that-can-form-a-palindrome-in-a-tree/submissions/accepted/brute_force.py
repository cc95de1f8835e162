from collections import Counter
from itertools import combinations


class Solution:
    def count_palindrome_paths(self, parent: list[int], s: str) -> int:
        def ancestors(node: int) -> set[int]:
            found = set()
            while node != -1:
                found.add(node)
                node = parent[node]
            return found

        pairs = 0
        for u, v in combinations(range(len(parent)), 2):
            # The path has the edge above each node that is in only one of the two sets.
            counts = Counter(s[node] for node in ancestors(u) ^ ancestors(v))
            if sum(count % 2 for count in counts.values()) <= 1:
                pairs += 1
        return pairs
