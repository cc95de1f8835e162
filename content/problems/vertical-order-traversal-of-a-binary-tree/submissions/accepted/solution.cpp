class Solution {
public:
    vector<vector<int>> verticalTraversal(TreeNode* root) {
        collect(root, 0, 0);
        vector<vector<int>> result;
        for (auto& [column, cells] : columns) {
            ranges::sort(cells);
            result.emplace_back();
            for (auto [row, value] : cells) {
                result.back().push_back(value);
            }
        }
        return result;
    }

private:
    map<int, vector<pair<int, int>>> columns; // each cell is (row, value)

    void collect(TreeNode* node, int row, int column) {
        if (!node) {
            return;
        }
        columns[column].emplace_back(row, node->val);
        collect(node->left, row + 1, column - 1);
        collect(node->right, row + 1, column + 1);
    }
};
