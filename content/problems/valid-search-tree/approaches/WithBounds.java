import java.util.ArrayDeque;
import java.util.Deque;

class Solution {
    /// A node with the bounds set by its ancestors. 64 bits, because a key can be any int.
    private record Visit(TreeNode node, long low, long high) {}

    boolean isValidBST(TreeNode root) {
        Deque<Visit> waiting = new ArrayDeque<>();
        waiting.push(new Visit(root, Long.MIN_VALUE, Long.MAX_VALUE));
        while (!waiting.isEmpty()) {
            Visit visit = waiting.pop();
            TreeNode node = visit.node();
            if (node == null) {
                continue;
            }
            if (node.val <= visit.low() || node.val >= visit.high()) {
                return false;
            }
            waiting.push(new Visit(node.left, visit.low(), node.val));
            waiting.push(new Visit(node.right, node.val, visit.high()));
        }
        return true;
    }
}
