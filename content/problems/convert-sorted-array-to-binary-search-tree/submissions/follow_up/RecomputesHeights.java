// Follow-up: an AVL tree that doesn't store heights. Each insertion computes them again for the
// whole tree, which takes n² steps.
class Solution {
    TreeNode sortedArrayToBST(int[] nums) {
        TreeNode root = null;
        for (int number : nums) {
            root = insertLast(root, number);
        }
        return root;
    }

    /// Inserts a number that's larger than all others.
    private static TreeNode insertLast(TreeNode node, int number) {
        if (node == null) {
            return new TreeNode(number);
        }
        node.right = insertLast(node.right, number);
        if (height(node.right) - height(node.left) <= 1) {
            return node;
        }
        TreeNode top = node.right;
        node.right = top.left;
        top.left = node;
        return top;
    }

    private static int height(TreeNode node) {
        return node == null ? 0 : 1 + Math.max(height(node.left), height(node.right));
    }
}
