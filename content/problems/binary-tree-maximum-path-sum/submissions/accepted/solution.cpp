class Solution {
public:
    int maxPathSum(TreeNode* root) {
        vector<TreeNode*> parentsFirst = {root};
        for (int i = 0; i < ssize(parentsFirst); i++) {
            TreeNode* node = parentsFirst[i];
            if (node->left) {
                parentsFirst.push_back(node->left);
            }
            if (node->right) {
                parentsFirst.push_back(node->right);
            }
        }
        unordered_map<TreeNode*, int> down; // best sum of a path down from each node; 0 for nullptr
        int best = root->val;
        for (int i = parentsFirst.size() - 1; i >= 0; i--) {
            TreeNode* node = parentsFirst[i];
            int left = max(0, down[node->left]);
            int right = max(0, down[node->right]);
            best = max(best, node->val + left + right);
            down[node] = node->val + max(left, right);
        }
        return best;
    }
};
