class Solution {
public:
    bool isValidBST(TreeNode* root) {
        // Each node with the bounds set by its ancestors. 64 bits, because a key can be any int.
        stack<tuple<TreeNode*, long long, long long>> waiting;
        waiting.emplace(root, LLONG_MIN, LLONG_MAX);
        while (!waiting.empty()) {
            auto [node, low, high] = waiting.top();
            waiting.pop();
            if (!node) {
                continue;
            }
            if (node->val <= low || node->val >= high) {
                return false;
            }
            waiting.emplace(node->left, low, node->val);
            waiting.emplace(node->right, node->val, high);
        }
        return true;
    }
};
