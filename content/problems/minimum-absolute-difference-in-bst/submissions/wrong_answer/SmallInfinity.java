import java.util.ArrayDeque;
import java.util.Deque;

// Wrong: assumes the smallest difference is at most 10,000.
class Solution {
    int getMinimumDifference(TreeNode root) {
        int best = 10_000;
        Deque<TreeNode> stack = new ArrayDeque<>();
        TreeNode previous = null;
        TreeNode node = root;
        while (node != null || !stack.isEmpty()) {
            for (; node != null; node = node.left) {
                stack.push(node);
            }
            node = stack.pop();
            if (previous != null) {
                best = Math.min(best, node.val - previous.val);
            }
            previous = node;
            node = node.right;
        }
        return best;
    }
}
