class Solution {
public:
    void flatten(TreeNode* root) {
        for (TreeNode* node = root; node; node = node->right) {
            if (node->left) {
                TreeNode* rightmost = node->left;
                while (rightmost->right) {
                    rightmost = rightmost->right;
                }
                rightmost->right = node->right;
                node->right = node->left;
                node->left = nullptr;
            }
        }
    }
};
