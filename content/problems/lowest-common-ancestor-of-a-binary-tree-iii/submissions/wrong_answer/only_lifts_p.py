# Wrong: assumes `p` is at least as deep as `q`.
class Solution:
    def lowest_common_ancestor(self, p, q):
        def depth(node):
            return 1 + depth(node.parent) if node else 0

        for _ in range(depth(p) - depth(q)):
            p = p.parent
        while p and p is not q:
            p, q = p.parent, q.parent
        return p
