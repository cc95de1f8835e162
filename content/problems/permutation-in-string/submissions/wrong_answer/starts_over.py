from collections import Counter


# Wrong: starts over at an extra letter, although the end of the window may begin a match.
class Solution:
    def check_inclusion(self, s1: str, s2: str) -> bool:
        wanted = Counter(s1)
        counts: Counter[str] = Counter()
        for letter in s2:
            if counts[letter] == wanted[letter]:
                counts.clear()
            if wanted[letter]:
                counts[letter] += 1
            if counts == wanted:
                return True
        return False
