class Solution {
public:
    bool isSameTree(TreeNode* p, TreeNode* q) {
        stack<pair<TreeNode*, TreeNode*>> pairs;
        pairs.push({p, q});
        while (!pairs.empty()) {
            auto [a, b] = pairs.top();
            pairs.pop();
            if (!a && !b) {
                continue;
            }
            if (!a || !b || a->val != b->val) {
                return false;
            }
            pairs.push({a->right, b->right});
            pairs.push({a->left, b->left});
        }
        return true;
    }
};
