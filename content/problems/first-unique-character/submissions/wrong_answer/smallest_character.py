from collections import Counter


# Wrong: picks the unique character that comes first in the alphabet instead of first in `s`.
class Solution:
    def first_uniq_char(self, s: str) -> int:
        unique = [character for character, count in Counter(s).items() if count == 1]
        return s.index(min(unique)) if unique else -1
