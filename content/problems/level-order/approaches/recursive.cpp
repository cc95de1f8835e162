class Solution {
public:
    vector<vector<int>> levelOrder(TreeNode* root) {
        vector<vector<int>> levels;
        visit(root, 0, levels);
        return levels;
    }

private:
    static void visit(TreeNode* node, int depth, vector<vector<int>>& levels) {
        if (!node) {
            return;
        }
        if (depth == ssize(levels)) {
            levels.emplace_back();
        }
        levels[depth].push_back(node->val);
        visit(node->left, depth + 1, levels);
        visit(node->right, depth + 1, levels);
    }
};
