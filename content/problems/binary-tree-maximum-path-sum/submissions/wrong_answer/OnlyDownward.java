// Wrong: only considers downward paths, never one that uses both children of a node.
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
        int sum = node.val + Math.max(0, Math.max(down(node.left), down(node.right)));
        best = Math.max(best, sum);
        return sum;
    }
}
