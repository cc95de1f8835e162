# Wrong: moves the window's start before lowering the count, so it removes the wrong letter.
from collections import Counter


class Solution:
    def character_replacement(self, s: str, k: int) -> int:
        counts: Counter[str] = Counter()
        longest = most = start = 0
        for end, letter in enumerate(s):
            counts[letter] += 1
            most = max(most, counts[letter])
            while end - start + 1 - most > k:
                start += 1
                counts[s[start]] -= 1
            longest = max(longest, end - start + 1)
        return longest
