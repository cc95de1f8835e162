# Wrong: returns the indices of the words instead of the words.
from collections import defaultdict


class Solution:
    def group_anagrams(self, strs: list[str]) -> list[list[str]]:
        groups = defaultdict(list)
        for i, word in enumerate(strs):
            key = "".join(sorted(word))
            groups[key].append(i)
        return list(groups.values())
