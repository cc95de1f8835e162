# Wrong: only compares the counts of `(`, `)`, and `*`, ignoring their order.
class Solution:
    def check_valid_string(self, s: str) -> bool:
        return abs(s.count("(") - s.count(")")) <= s.count("*")
