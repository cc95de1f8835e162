# Wrong: groups words by their distinct letters, ignoring how often each appears.
from collections import defaultdict


class Solution:
    def group_anagrams(self, strs: list[str]) -> list[list[str]]:
        groups = defaultdict(list)
        for word in strs:
            key = "".join(sorted(set(word)))
            groups[key].append(word)
        return list(groups.values())
