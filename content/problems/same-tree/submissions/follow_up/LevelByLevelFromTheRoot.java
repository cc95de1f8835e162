import java.util.ArrayList;
import java.util.List;

// Follow-up: walks down from both roots again for each level, which takes n²/2 steps in a chain.
class Solution {
    boolean isSameTree(TreeNode p, TreeNode q) {
        for (int depth = 0; ; depth++) {
            List<Integer> a = level(p, depth, new ArrayList<>());
            List<Integer> b = level(q, depth, new ArrayList<>());
            if (!a.equals(b)) {
                return false;
            }
            if (a.isEmpty()) {
                return true;
            }
        }
    }

    /// Adds the values at this depth, with null for missing children.
    private static List<Integer> level(TreeNode node, int depth, List<Integer> values) {
        if (depth == 0) {
            values.add(node == null ? null : node.val);
        } else if (node != null) {
            level(node.left, depth - 1, values);
            level(node.right, depth - 1, values);
        }
        return values;
    }
}
