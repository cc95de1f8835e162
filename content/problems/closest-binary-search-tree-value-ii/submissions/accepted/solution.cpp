class Solution {
public:
    vector<int> closestKValues(TreeNode* root, double target, int k) {
        stack<TreeNode*> below;
        stack<TreeNode*> above;
        auto descend = [&](TreeNode* node) {
            while (node) {
                if (node->val < target) {
                    below.push(node);
                    node = node->right;
                } else {
                    above.push(node);
                    node = node->left;
                }
            }
        };
        auto distance = [&](const stack<TreeNode*>& side) {
            return side.empty() ? INFINITY : abs(side.top()->val - target);
        };

        descend(root);
        vector<int> closest;
        while (ssize(closest) < k) {
            bool takeBelow = distance(below) < distance(above);
            auto& side = takeBelow ? below : above;
            TreeNode* node = side.top();
            side.pop();
            closest.push_back(node->val);
            descend(takeBelow ? node->left : node->right);
        }
        return closest;
    }
};
