# Wrong: carries the letter counts over from one word to the next.
from collections import Counter, defaultdict


class Solution:
    def group_anagrams(self, strs: list[str]) -> list[list[str]]:
        groups = defaultdict(list)
        counts = Counter()
        for word in strs:
            counts.update(word)
            key = frozenset(counts.items())
            groups[key].append(word)
        return list(groups.values())
