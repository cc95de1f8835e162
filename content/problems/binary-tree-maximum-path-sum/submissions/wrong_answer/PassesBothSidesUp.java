// Wrong: lets a path fork by using both children of a node as well as its parent.
class Solution {
    private int best = Integer.MIN_VALUE;

    int maxPathSum(TreeNode root) {
        down(root);
        return best;
    }

    private int down(TreeNode node) {
        if (node == null) {
            return 0;
        }
        int sum = node.val + down(node.left) + down(node.right);
        best = Math.max(best, sum);
        return Math.max(0, sum);
    }
}
