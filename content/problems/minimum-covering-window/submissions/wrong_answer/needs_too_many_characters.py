# Wrong: finds no window when `t` contains a character more than once.
from collections import Counter


class Solution:
    def min_window(self, s: str, t: str) -> str:
        needed = Counter(t)
        counts: Counter[str] = Counter()
        best = ""
        start = covered = 0
        for end, char in enumerate(s):
            counts[char] += 1
            if counts[char] == needed[char]:
                covered += 1
            while covered == len(t):
                if not best or end - start + 1 < len(best):
                    best = s[start : end + 1]
                counts[s[start]] -= 1
                if counts[s[start]] < needed[s[start]]:
                    covered -= 1
                start += 1
        return best
