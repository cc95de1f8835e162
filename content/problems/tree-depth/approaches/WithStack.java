import java.util.ArrayDeque;
import java.util.Deque;

class Solution {
    /// A node or null, and its level.
    private record Visit(TreeNode node, int level) {}

    int maxDepth(TreeNode root) {
        int deepest = 0;
        Deque<Visit> waiting = new ArrayDeque<>();
        waiting.push(new Visit(root, 1));
        while (!waiting.isEmpty()) {
            Visit visit = waiting.pop();
            TreeNode node = visit.node();
            if (node != null) {
                deepest = Math.max(deepest, visit.level());
                waiting.push(new Visit(node.left, visit.level() + 1));
                waiting.push(new Visit(node.right, visit.level() + 1));
            }
        }
        return deepest;
    }
}
