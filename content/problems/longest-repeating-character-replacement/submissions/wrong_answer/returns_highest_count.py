# Wrong: doesn't count the replaced letters toward the length.
from collections import Counter


class Solution:
    def character_replacement(self, s: str, k: int) -> int:
        counts: Counter[str] = Counter()
        most = start = 0
        for end, letter in enumerate(s):
            counts[letter] += 1
            most = max(most, counts[letter])
            while end - start + 1 - most > k:
                counts[s[start]] -= 1
                start += 1
        return most
