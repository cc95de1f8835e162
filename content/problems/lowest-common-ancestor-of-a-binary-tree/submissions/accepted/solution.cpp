class Solution {
public:
    // Returns p or q if the subtree contains only one of them, and null if it contains neither.
    TreeNode* lowestCommonAncestor(TreeNode* root, TreeNode* p, TreeNode* q) {
        if (!root || root == p || root == q) {
            return root;
        }
        TreeNode* fromLeft = lowestCommonAncestor(root->left, p, q);
        TreeNode* fromRight = lowestCommonAncestor(root->right, p, q);
        if (fromLeft && fromRight) {
            return root;
        }
        return fromLeft ? fromLeft : fromRight;
    }
};
