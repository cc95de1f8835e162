class Solution {
    private int best;

    int maxPathSum(TreeNode root) {
        best = root.val;
        down(root);
        return best;
    }

    /// Returns the best sum of a path down from this node, or 0 if it isn't worth taking.
    private int down(TreeNode node) {
        if (node == null) {
            return 0;
        }
        int left = down(node.left);
        int right = down(node.right);
        best = Math.max(best, node.val + left + right);
        return Math.max(0, node.val + Math.max(left, right));
    }
}
