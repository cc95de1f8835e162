# Wrong: leaves out empty strings.
from collections import defaultdict


class Solution:
    def group_anagrams(self, strs: list[str]) -> list[list[str]]:
        groups = defaultdict(list)
        for word in strs:
            key = "".join(sorted(word))
            if key:
                groups[key].append(word)
        return list(groups.values())
