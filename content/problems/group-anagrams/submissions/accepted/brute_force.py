from collections import Counter


class Solution:
    def group_anagrams(self, strs: list[str]) -> list[list[str]]:
        """Compares each word with the first one of every group."""
        groups: list[list[str]] = []
        for word in strs:
            letters = Counter(word)
            for group in groups:
                if Counter(group[0]) == letters:
                    group.append(word)
                    break
            else:
                groups.append([word])
        return groups
