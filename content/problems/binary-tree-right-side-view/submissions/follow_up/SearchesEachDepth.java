import java.util.ArrayList;
import java.util.List;

// Follow-up: searches from the root again for each depth, which takes n²/2 steps in a chain.
class Solution {
    List<Integer> rightSideView(TreeNode root) {
        List<Integer> visible = new ArrayList<>();
        TreeNode node = rightmost(root, 0);
        while (node != null) {
            visible.add(node.val);
            node = rightmost(root, visible.size());
        }
        return visible;
    }

    /// Returns null if there's no node at this depth.
    private static TreeNode rightmost(TreeNode node, int depth) {
        if (node == null || depth == 0) {
            return node;
        }
        TreeNode right = rightmost(node.right, depth - 1);
        return right != null ? right : rightmost(node.left, depth - 1);
    }
}
