# Wrong: crashes on a character of `s` that isn't in `t`.
from collections import Counter


class Solution:
    def is_anagram(self, s: str, t: str) -> bool:
        if len(s) != len(t):
            return False
        counts = dict(Counter(t))
        return all(counts[char] == count for char, count in Counter(s).items())
