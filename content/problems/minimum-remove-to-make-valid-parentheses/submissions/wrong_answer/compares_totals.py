# Wrong: evens out the numbers of `(` and `)` without checking their order.
class Solution:
    def min_remove_to_make_valid(self, s):
        surplus = s.count("(") - s.count(")")
        if surplus < 0:
            return s.replace(")", "", -surplus)
        return s[::-1].replace("(", "", surplus)[::-1]
