// Wrong: rebuilds the tree as a binary search tree, which loses its original shape.
class Solution {
    String serialize(TreeNode root) {
        return root == null ? "" : root.val + " " + serialize(root.left) + serialize(root.right);
    }

    TreeNode deserialize(String data) {
        TreeNode root = null;
        for (String part : data.isBlank() ? new String[0] : data.split(" ")) {
            root = insert(root, Integer.parseInt(part));
        }
        return root;
    }

    private TreeNode insert(TreeNode node, int value) {
        if (node == null) {
            return new TreeNode(value);
        }
        if (value < node.val) {
            node.left = insert(node.left, value);
        } else {
            node.right = insert(node.right, value);
        }
        return node;
    }
}
