# Wrong: measures the window before shrinking it, when it may need too many replacements.
from collections import Counter


class Solution:
    def character_replacement(self, s: str, k: int) -> int:
        counts: Counter[str] = Counter()
        longest = most = start = 0
        for end, letter in enumerate(s):
            counts[letter] += 1
            most = max(most, counts[letter])
            longest = max(longest, end - start + 1)
            while end - start + 1 - most > k:
                counts[s[start]] -= 1
                start += 1
        return longest
