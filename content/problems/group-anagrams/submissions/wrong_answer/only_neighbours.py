from itertools import groupby


# Wrong: groups anagrams only if they're next to each other.
class Solution:
    def group_anagrams(self, strs: list[str]) -> list[list[str]]:
        return [list(group) for _, group in groupby(strs, key=sorted)]
