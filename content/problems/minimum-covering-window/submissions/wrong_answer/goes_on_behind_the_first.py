from collections import Counter


# Wrong: starts over after each valid window, although a shorter one may begin inside it.
class Solution:
    def min_window(self, s: str, t: str) -> str:
        best = ""
        start = 0
        missing = Counter(t)
        for end, letter in enumerate(s, start=1):
            missing[letter] -= 1
            if all(count <= 0 for count in missing.values()):
                while missing[s[start]] < 0:
                    missing[s[start]] += 1
                    start += 1
                if not best or end - start < len(best):
                    best = s[start:end]
                missing = Counter(t)
                start = end
        return best
