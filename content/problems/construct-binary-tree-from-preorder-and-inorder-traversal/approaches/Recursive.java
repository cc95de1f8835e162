import java.util.HashMap;
import java.util.Map;

class Solution {
    private final Map<Integer, Integer> position = new HashMap<>();
    private int next = 0; // in preorder

    TreeNode buildTree(int[] preorder, int[] inorder) {
        for (int i = 0; i < inorder.length; i++) {
            position.put(inorder[i], i);
        }
        return build(preorder, 0, inorder.length - 1);
    }

    /// Builds the subtree with these positions in inorder.
    private TreeNode build(int[] preorder, int first, int last) {
        if (first > last) {
            return null;
        }
        TreeNode node = new TreeNode(preorder[next]);
        next++;
        int middle = position.get(node.val);
        node.left = build(preorder, first, middle - 1);
        node.right = build(preorder, middle + 1, last);
        return node;
    }
}
