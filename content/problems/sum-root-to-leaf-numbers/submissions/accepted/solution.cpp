class Solution {
public:
    int sumNumbers(TreeNode* root) {
        return sumBelow(root, 0);
    }

private:
    static int sumBelow(TreeNode* node, int prefix) {
        if (!node) {
            return 0;
        }
        int number = prefix * 10 + node->val;
        if (!node->left && !node->right) {
            return number;
        }
        return sumBelow(node->left, number) + sumBelow(node->right, number);
    }
};
