class Solution {
public:
    vector<vector<int>> verticalOrder(TreeNode* root) {
        unordered_map<int, vector<int>> columns;
        int leftmost = 0;
        queue<pair<TreeNode*, int>> visits;
        visits.emplace(root, 0);
        while (!visits.empty()) {
            auto [node, column] = visits.front();
            visits.pop();
            if (node) {
                columns[column].push_back(node->val);
                leftmost = min(leftmost, column);
                visits.emplace(node->left, column - 1);
                visits.emplace(node->right, column + 1);
            }
        }
        vector<vector<int>> result;
        for (int i = 0; i < ssize(columns); i++) {
            result.push_back(move(columns[leftmost + i]));
        }
        return result;
    }
};
