import java.util.ArrayList;
import java.util.List;

class Solution {
    int kthSmallest(TreeNode root, int k) {
        List<Integer> values = new ArrayList<>();
        visit(root, values);
        return values.get(k - 1);
    }

    private static void visit(TreeNode node, List<Integer> values) {
        if (node != null) {
            visit(node.left, values);
            values.add(node.val);
            visit(node.right, values);
        }
    }
}
