class Solution {
public:
    int maxDepth(TreeNode* root) {
        int deepest = 0;
        stack<pair<TreeNode*, int>> waiting; // a node or nullptr, and its level
        waiting.push({root, 1});
        while (!waiting.empty()) {
            auto [node, level] = waiting.top();
            waiting.pop();
            if (node) {
                deepest = max(deepest, level);
                waiting.push({node->left, level + 1});
                waiting.push({node->right, level + 1});
            }
        }
        return deepest;
    }
};
