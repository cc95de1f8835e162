class Solution {
public:
    TreeNode* upsideDownBinaryTree(TreeNode* root) {
        TreeNode* parent = nullptr;
        TreeNode* sibling = nullptr;
        TreeNode* node = root;
        while (node) {
            TreeNode* oldLeft = node->left;
            TreeNode* oldRight = node->right;
            node->left = sibling;
            node->right = parent;
            parent = node;
            sibling = oldRight;
            node = oldLeft;
        }
        return parent;
    }
};
