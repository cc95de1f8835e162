from itertools import combinations


class Solution:
    def is_isomorphic(self, s: str, t: str) -> bool:
        """Checks that any two positions match in both strings or in neither."""
        return all((s[i] == s[j]) == (t[i] == t[j]) for i, j in combinations(range(len(s)), 2))
