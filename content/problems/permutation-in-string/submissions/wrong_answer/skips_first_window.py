# Wrong: never checks the window at the very start of `s2`.
from collections import Counter


class Solution:
    def check_inclusion(self, s1: str, s2: str) -> bool:
        size = len(s1)
        if size >= len(s2):
            return False
        wanted = dict(Counter(s1))
        window = Counter(s2[i] for i in range(size))
        for end in range(size, len(s2)):
            if end > size and dict(window) == wanted:
                return True
            window[s2[end]] += 1
            leaving = s2[end - size]
            window[leaving] -= 1
            if window[leaving] == 0:
                del window[leaving]
        return dict(window) == wanted
