# Wrong: keeps every digit that the strings share, even if that means reordering them.
class Solution:
    def max_matching_sum(self, first: str, second: str) -> int:
        return sum(int(d) * min(first.count(d), second.count(d)) for d in set(first))
