// Wrong: marks an unbalanced subtree with -1, but then uses that marker as a height.
class Solution {
    boolean isBalanced(TreeNode root) {
        return height(root) != -1;
    }

    private static int height(TreeNode node) {
        if (node == null) {
            return 0;
        }
        int left = height(node.left);
        int right = height(node.right);
        return Math.abs(left - right) > 1 ? -1 : 1 + Math.max(left, right);
    }
}
