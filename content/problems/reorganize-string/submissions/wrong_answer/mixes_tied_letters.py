# Wrong: sorts the letters by count alone, which mixes up different letters that have the same
# count.
from collections import Counter


class Solution:
    def reorganize_string(self, s: str) -> str:
        counts = Counter(s)
        half = (len(s) + 1) // 2
        if max(counts.values()) > half:
            return ""
        grouped = sorted(s, key=counts.get, reverse=True)
        result = [""] * len(s)
        result[::2] = grouped[:half]
        result[1::2] = grouped[half:]
        return "".join(result)
