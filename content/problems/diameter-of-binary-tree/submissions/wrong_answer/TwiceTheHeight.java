// Wrong: doubles the tree's height, although one side may be shorter.
class Solution {
    int diameterOfBinaryTree(TreeNode root) {
        return root.left == null || root.right == null ? height(root) : 2 * height(root);
    }

    /// In edges; a missing child has height -1.
    private static int height(TreeNode node) {
        return node == null ? -1 : 1 + Math.max(height(node.left), height(node.right));
    }
}
