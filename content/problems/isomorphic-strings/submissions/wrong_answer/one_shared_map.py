# Wrong: assumes if `a` becomes `b`, then `b` must become `a`.
class Solution:
    def is_isomorphic(self, s: str, t: str) -> bool:
        partners = {}
        for old, new in zip(s, t):
            if partners.setdefault(old, new) != new or partners.setdefault(new, old) != old:
                return False
        return True
