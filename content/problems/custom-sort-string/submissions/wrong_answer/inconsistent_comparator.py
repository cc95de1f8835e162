# Wrong: treats a letter missing from `order` as equal to every other letter, which breaks the sort.
from functools import cmp_to_key


class Solution:
    def custom_sort_string(self, order, s):
        def compare(a, b):
            return order.index(a) - order.index(b) if a in order and b in order else 0

        return "".join(sorted(s, key=cmp_to_key(compare)))
