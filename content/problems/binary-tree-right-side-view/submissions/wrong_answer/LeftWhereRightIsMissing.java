import java.util.ArrayList;
import java.util.List;

// Wrong: follows a single path down, although other branches may be deeper.
class Solution {
    List<Integer> rightSideView(TreeNode root) {
        List<Integer> visible = new ArrayList<>();
        TreeNode node = root;
        while (node != null) {
            visible.add(node.val);
            node = node.right != null ? node.right : node.left;
        }
        return visible;
    }
}
