from collections import defaultdict


# Wrong: checks which letters a word contains, but not how often.
class Solution:
    def group_anagrams(self, strs: list[str]) -> list[list[str]]:
        groups: dict[tuple, list[str]] = defaultdict(list)
        for word in strs:
            groups[(len(word), frozenset(word))].append(word)
        return list(groups.values())
