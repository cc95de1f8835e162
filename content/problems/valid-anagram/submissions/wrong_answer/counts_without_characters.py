# Wrong: compares the counts without checking which characters they belong to.
from collections import Counter


class Solution:
    def is_anagram(self, s: str, t: str) -> bool:
        return sorted(Counter(s).values()) == sorted(Counter(t).values())
