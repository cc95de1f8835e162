from collections import Counter


# Follow-up: treats an empty string as invalid input.
class Solution:
    def is_anagram(self, first: str, second: str) -> bool:
        return bool(first) and Counter(first) == Counter(second)
