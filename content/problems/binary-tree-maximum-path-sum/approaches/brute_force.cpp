class Solution {
public:
    int maxPathSum(TreeNode* root) {
        neighbors[root] = {};
        connect(root);
        int best = root->val;
        for (TreeNode* start : views::keys(neighbors)) {
            best = max(best, bestFrom(start, nullptr));
        }
        return best;
    }

private:
    unordered_map<TreeNode*, vector<TreeNode*>> neighbors;

    void connect(TreeNode* node) {
        for (TreeNode* child : {node->left, node->right}) {
            if (child) {
                neighbors[node].push_back(child);
                neighbors[child].push_back(node);
                connect(child);
            }
        }
    }

    // The best sum of a path that starts here and doesn't go back.
    int bestFrom(TreeNode* node, TreeNode* previous) {
        int best = node->val;
        for (TreeNode* neighbor : neighbors.at(node)) {
            if (neighbor != previous) {
                best = max(best, node->val + bestFrom(neighbor, node));
            }
        }
        return best;
    }
};
