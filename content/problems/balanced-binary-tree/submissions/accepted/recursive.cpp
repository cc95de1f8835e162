class Solution {
public:
    bool isBalanced(TreeNode* root) {
        return height(root) != -1;
    }

private:
    // Returns the height of a balanced subtree, and -1 for any other.
    int height(TreeNode* node) {
        if (!node) {
            return 0;
        }
        int left = height(node->left);
        if (left == -1) {
            return -1;
        }
        int right = height(node->right);
        if (right == -1 || abs(left - right) > 1) {
            return -1;
        }
        return 1 + max(left, right);
    }
};
