import java.util.ArrayList;
import java.util.List;

class Solution {
    boolean isSameTree(TreeNode p, TreeNode q) {
        return allFound(p, q, new ArrayList<>()) && allFound(q, p, new ArrayList<>());
    }

    /// Checks that this node and all below it are in the other tree, at the same positions.
    private static boolean allFound(TreeNode node, TreeNode otherRoot, List<String> turns) {
        if (node == null) {
            return true;
        }
        TreeNode other = otherRoot;
        for (String turn : turns) { // the ancestors have been found already
            other = turn.equals("left") ? other.left : other.right;
        }
        if (other == null || other.val != node.val) {
            return false;
        }
        for (String turn : List.of("left", "right")) {
            TreeNode child = turn.equals("left") ? node.left : node.right;
            turns.add(turn);
            if (!allFound(child, otherRoot, turns)) {
                return false;
            }
            turns.removeLast();
        }
        return true;
    }
}
