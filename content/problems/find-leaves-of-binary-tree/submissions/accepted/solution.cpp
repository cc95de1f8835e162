class Solution {
public:
    vector<vector<int>> findLeaves(TreeNode* root) {
        vector<vector<int>> rounds;
        collect(root, rounds);
        return rounds;
    }

private:
    static int collect(TreeNode* node, vector<vector<int>>& rounds) {
        if (!node) {
            return -1;
        }
        int left = collect(node->left, rounds);
        int right = collect(node->right, rounds);
        int height = 1 + max(left, right);
        if (height == ssize(rounds)) {
            rounds.emplace_back();
        }
        rounds[height].push_back(node->val);
        return height;
    }
};
