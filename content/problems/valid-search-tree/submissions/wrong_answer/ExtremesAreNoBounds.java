// Wrong: rejects keys that equal the smallest or largest 32-bit integer.
class Solution {
    boolean isValidBST(TreeNode root) {
        return within(Integer.MIN_VALUE, root, Integer.MAX_VALUE);
    }

    private static boolean within(int low, TreeNode node, int high) {
        if (node == null) {
            return true;
        }
        return node.val > low
                && node.val < high
                && within(low, node.left, node.val)
                && within(node.val, node.right, high);
    }
}
