# Wrong: leaves out the first word of each group.
class Solution:
    def group_anagrams(self, strs: list[str]) -> list[list[str]]:
        groups = {}
        for word in strs:
            key = "".join(sorted(word))
            if key in groups:
                groups[key].append(word)
            else:
                groups[key] = []
        return list(groups.values())
