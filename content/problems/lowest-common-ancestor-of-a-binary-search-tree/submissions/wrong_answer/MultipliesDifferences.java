// Wrong: multiplies two differences to compare their signs, and the product overflows.
class Solution {
    TreeNode lowestCommonAncestor(TreeNode root, TreeNode p, TreeNode q) {
        TreeNode node = root;
        while ((node.val - p.val) * (node.val - q.val) > 0) {
            node = p.val < node.val ? node.left : node.right;
        }
        return node;
    }
}
