from collections import Counter


# Wrong: can return more than the length of the string.
class Solution:
    def character_replacement(self, s: str, k: int) -> int:
        counts: Counter[str] = Counter()
        start = most = 0
        for end, letter in enumerate(s):
            counts[letter] += 1
            most = max(most, counts[letter])
            if end - start + 1 > most + k:
                counts[s[start]] -= 1
                start += 1
        return most + k
