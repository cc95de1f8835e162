class Solution {
public:
    vector<vector<int>> zigzagLevelOrder(TreeNode* root) {
        if (!root) {
            return {};
        }
        vector<vector<int>> levels;
        vector<TreeNode*> level{root};
        while (!level.empty()) {
            vector<int> values;
            vector<TreeNode*> next;
            for (TreeNode* node : level) {
                values.push_back(node->val);
                if (node->left) {
                    next.push_back(node->left);
                }
                if (node->right) {
                    next.push_back(node->right);
                }
            }
            if (ssize(levels) % 2 == 1) {
                ranges::reverse(values);
            }
            levels.push_back(move(values));
            level = move(next);
        }
        return levels;
    }
};
