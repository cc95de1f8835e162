/// Moves down as long as one child has both nodes in its subtree.
class Solution {
    TreeNode lowestCommonAncestor(TreeNode root, TreeNode p, TreeNode q) {
        for (TreeNode child : new TreeNode[] {root.left, root.right}) {
            if (contains(child, p) && contains(child, q)) {
                return lowestCommonAncestor(child, p, q);
            }
        }
        return root;
    }

    private static boolean contains(TreeNode node, TreeNode wanted) {
        return node != null
                && (node == wanted || contains(node.left, wanted) || contains(node.right, wanted));
    }
}
