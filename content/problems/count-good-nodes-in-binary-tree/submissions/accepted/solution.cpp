class Solution {
public:
    int goodNodes(TreeNode* root) {
        int good = 0;
        // Each node comes with the largest value on the path to it, including its own.
        stack<pair<TreeNode*, int>> waiting;
        waiting.emplace(root, root->val);
        while (!waiting.empty()) {
            auto [node, largest] = waiting.top();
            waiting.pop();
            if (node->val == largest) {
                good++;
            }
            for (TreeNode* child : {node->left, node->right}) {
                if (child) {
                    waiting.emplace(child, max(largest, child->val));
                }
            }
        }
        return good;
    }
};
