# Wrong: compares the numbers of opening and closing brackets, but ignores their order.
class Solution:
    def is_valid(self, s: str) -> bool:
        pairs = "()", "[]", "{}"
        return all(s.count(opening) == s.count(closing) for opening, closing in pairs)
