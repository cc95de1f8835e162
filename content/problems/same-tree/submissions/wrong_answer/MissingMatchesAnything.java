// Wrong: treats a missing node as equal to any node.
class Solution {
    boolean isSameTree(TreeNode p, TreeNode q) {
        if (p == null || q == null) {
            return true;
        }
        return p.val == q.val && isSameTree(p.left, q.left) && isSameTree(p.right, q.right);
    }
}
