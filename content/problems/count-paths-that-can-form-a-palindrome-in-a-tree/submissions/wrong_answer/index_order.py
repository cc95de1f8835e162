# Wrong: assumes parents come before their children.
from collections import Counter


class Solution:
    def count_palindrome_paths(self, parent, s):
        masks = [0] * len(parent)
        seen = Counter([0])
        pairs = 0
        for node in range(1, len(parent)):
            mask = masks[node] = masks[parent[node]] ^ (1 << (ord(s[node]) - ord("a")))
            pairs += seen[mask] + sum(seen[mask ^ (1 << bit)] for bit in range(26))
            seen[mask] += 1
        return pairs
