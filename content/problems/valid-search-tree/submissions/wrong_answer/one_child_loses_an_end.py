# Wrong: computes the wrong minimum for a subtree whose root has only a left child.
import sys
class Solution:
    def isValidBST(self, root):
        self.ok = True
        def ends(n):                     # the smallest and the largest key below n
            if not n.left and not n.right:
                return n.val, n.val
            if not n.right:
                low, high = ends(n.left)
                self.ok &= high < n.val
                return high, n.val       # wrong: should be low
            if not n.left:
                low, high = ends(n.right)
                self.ok &= low > n.val
                return n.val, high
            l, r = ends(n.left), ends(n.right)
            self.ok &= l[1] < n.val < r[0]
            return l[0], r[1]
        if root:
            ends(root)
        return bool(self.ok)
