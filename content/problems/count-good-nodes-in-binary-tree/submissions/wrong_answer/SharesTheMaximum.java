// Wrong: shares one maximum across all branches instead of tracking it for each path.
class Solution {
    private int largest = Integer.MIN_VALUE;

    int goodNodes(TreeNode root) {
        if (root == null) {
            return 0;
        }
        int good = root.val >= largest ? 1 : 0;
        largest = Math.max(largest, root.val);
        return good + goodNodes(root.left) + goodNodes(root.right);
    }
}
