# Wrong: keeps only one copy of each letter that's missing from `order`.
from collections import Counter


class Solution:
    def custom_sort_string(self, order: str, s: str) -> str:
        counts = Counter(s)
        listed = [letter * counts.pop(letter, 0) for letter in order]
        leftovers = list(counts)
        return "".join(listed + leftovers)
