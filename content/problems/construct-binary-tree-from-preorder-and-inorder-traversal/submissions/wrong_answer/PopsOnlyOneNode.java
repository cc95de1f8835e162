import java.util.ArrayDeque;
import java.util.Deque;

// Wrong: attaches a right child too low when it belongs to a higher ancestor.
class Solution {
    TreeNode buildTree(int[] preorder, int[] inorder) {
        TreeNode root = new TreeNode(preorder[0]);
        Deque<TreeNode> open = new ArrayDeque<>();
        open.push(root);
        int next = 0;
        for (int i = 1; i < preorder.length; i++) {
            TreeNode node = new TreeNode(preorder[i]);
            if (!open.isEmpty() && open.peek().val == inorder[next]) {
                open.pop().right = node;
                next++;
            } else {
                open.peek().left = node;
            }
            open.push(node);
        }
        return root;
    }
}
