// Follow-up: computes the heights again at every node and never stops early, which takes n²/2 steps
// in a chain.
class Solution {
    boolean isBalanced(TreeNode root) {
        if (root == null) {
            return true;
        }
        boolean here = Math.abs(height(root.left) - height(root.right)) <= 1;
        boolean left = isBalanced(root.left);
        boolean right = isBalanced(root.right);
        return here && left && right;
    }

    private static int height(TreeNode node) {
        return node == null ? 0 : 1 + Math.max(height(node.left), height(node.right));
    }
}
