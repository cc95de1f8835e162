# Wrong: checks that `s` has all the characters of `t`, but not that it has no extra ones.
from collections import Counter


class Solution:
    def is_anagram(self, s: str, t: str) -> bool:
        return not Counter(t) - Counter(s)
