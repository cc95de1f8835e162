# Wrong: picks the most frequent letter of the whole string instead of each window.
from collections import Counter


class Solution:
    def character_replacement(self, s: str, k: int) -> int:
        kept = Counter(s).most_common(1)[0][0]
        longest = start = replaced = 0
        for end, letter in enumerate(s):
            replaced += letter != kept
            while replaced > k:
                replaced -= s[start] != kept
                start += 1
            longest = max(longest, end - start + 1)
        return longest
