class Solution {
public:
    bool isValidBST(TreeNode* root) {
        if (!root) {
            return true;
        }
        return allSmaller(root->left, root->val) && allLarger(root->right, root->val)
                && isValidBST(root->left) && isValidBST(root->right);
    }

private:
    static bool allSmaller(TreeNode* node, int key) {
        if (!node) {
            return true;
        }
        return node->val < key && allSmaller(node->left, key) && allSmaller(node->right, key);
    }

    static bool allLarger(TreeNode* node, int key) {
        if (!node) {
            return true;
        }
        return node->val > key && allLarger(node->left, key) && allLarger(node->right, key);
    }
};
