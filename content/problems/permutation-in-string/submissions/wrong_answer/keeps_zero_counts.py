# Wrong: keeps letters whose count has dropped to 0, so matching counts compare as different.
from collections import Counter


class Solution:
    def check_inclusion(self, s1: str, s2: str) -> bool:
        size = len(s1)
        if size > len(s2):
            return False
        wanted = dict(Counter(s1))
        window = Counter(s2[i] for i in range(size))
        for end in range(size, len(s2)):
            if dict(window) == wanted:
                return True
            window[s2[end]] += 1
            leaving = s2[end - size]
            window[leaving] -= 1
        return dict(window) == wanted
