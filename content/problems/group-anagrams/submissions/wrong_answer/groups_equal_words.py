# Wrong: groups only identical words.
from collections import defaultdict


class Solution:
    def group_anagrams(self, strs: list[str]) -> list[list[str]]:
        groups = defaultdict(list)
        for word in strs:
            key = word
            groups[key].append(word)
        return list(groups.values())
