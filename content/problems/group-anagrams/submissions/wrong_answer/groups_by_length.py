# Wrong: groups all words of the same length, whatever their letters.
from collections import defaultdict


class Solution:
    def group_anagrams(self, strs: list[str]) -> list[list[str]]:
        groups = defaultdict(list)
        for word in strs:
            key = len(word)
            groups[key].append(word)
        return list(groups.values())
