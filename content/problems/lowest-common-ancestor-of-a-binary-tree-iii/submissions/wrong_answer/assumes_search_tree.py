# Wrong: assumes the tree is a binary search tree.
class Solution:
    def lowest_common_ancestor(self, p, q):
        low, high = sorted([p.val, q.val])
        answer = p
        while p:
            if low <= p.val <= high:
                answer = p
            p = p.parent
        return answer
