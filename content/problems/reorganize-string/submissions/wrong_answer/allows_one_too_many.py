# Wrong: allows one too many copies of the most frequent letter when the length is even.
from collections import Counter


class Solution:
    def reorganize_string(self, s: str) -> str:
        counts = Counter(s)
        half = (len(s) + 1) // 2
        if max(counts.values()) > len(s) // 2 + 1:
            return ""
        grouped = "".join(letter * count for letter, count in counts.most_common())
        result = [""] * len(s)
        result[::2] = grouped[:half]
        result[1::2] = grouped[half:]
        return "".join(result)
