from collections import Counter


# Follow-up: starts with a window of k characters, although the text may be shorter.
class Solution:
    def character_replacement(self, text: str, k: int) -> int:
        counts = Counter(text[:k])
        most, length = max(counts.values(), default=0), k
        for right in range(k, len(text)):
            counts[text[right]] += 1
            most = max(most, counts[text[right]])
            if length < most + k:
                length += 1
            else:
                counts[text[right - length]] -= 1
        return length
