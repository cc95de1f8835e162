# Wrong: doesn't count `p` as its own ancestor.
class Solution:
    def lowest_common_ancestor(self, p, q):
        ancestors = set()
        while p.parent:
            p = p.parent
            ancestors.add(p)
        while q.parent and q not in ancestors:
            q = q.parent
        return q
