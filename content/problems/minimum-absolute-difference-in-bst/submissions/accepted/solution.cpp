class Solution {
public:
    int getMinimumDifference(TreeNode* root) {
        int best = INT_MAX;
        vector<TreeNode*> stack;
        TreeNode* previous = nullptr;
        TreeNode* node = root;
        while (node || !stack.empty()) {
            for (; node; node = node->left) {
                stack.push_back(node);
            }
            node = stack.back();
            stack.pop_back();
            if (previous) {
                best = min(best, node->val - previous->val);
            }
            previous = node;
            node = node->right;
        }
        return best;
    }
};
