// Wrong: overwrites one child before saving it, so both sides end up with the same subtree.
class Solution {
    TreeNode invertTree(TreeNode root) {
        if (root != null) {
            root.left = invertTree(root.right);
            root.right = invertTree(root.left);
        }
        return root;
    }
}
