// Traverses the tree from the root once per level.
class Solution {
public:
    vector<vector<int>> levelOrder(TreeNode* root) {
        vector<vector<int>> levels;
        while (true) {
            vector<int> values;
            collect(root, levels.size(), values);
            if (values.empty()) {
                return levels;
            }
            levels.push_back(std::move(values));
        }
    }

private:
    static void collect(TreeNode* node, int below, vector<int>& values) {
        if (!node) {
            return;
        }
        if (below == 0) {
            values.push_back(node->val);
            return;
        }
        collect(node->left, below - 1, values);
        collect(node->right, below - 1, values);
    }
};
