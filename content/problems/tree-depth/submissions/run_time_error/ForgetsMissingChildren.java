// Wrong: crashes on an empty tree or a node with only one child.
class Solution {
    int maxDepth(TreeNode root) {
        if (root.left == null && root.right == null) {
            return 1;
        }
        return 1 + Math.max(maxDepth(root.left), maxDepth(root.right));
    }
}
