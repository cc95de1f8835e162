# Wrong: returns an empty string when the shortest window is all of `s`.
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
            while covered == len(needed):
                if end - start + 1 < len(best or s):
                    best = s[start : end + 1]
                counts[s[start]] -= 1
                if counts[s[start]] < needed[s[start]]:
                    covered -= 1
                start += 1
        return best
