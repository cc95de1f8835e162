class Solution {
public:
    int maxPathSum(TreeNode* root) {
        int best = root->val;
        down(root, best);
        return best;
    }

private:
    // Returns the best sum of a path down from this node, or 0 if it isn't worth taking.
    int down(TreeNode* node, int& best) {
        if (!node) {
            return 0;
        }
        int left = down(node->left, best);
        int right = down(node->right, best);
        best = max(best, node->val + left + right);
        return max(0, node->val + max(left, right));
    }
};
