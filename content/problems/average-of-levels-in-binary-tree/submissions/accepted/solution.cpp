class Solution {
public:
    vector<double> averageOfLevels(TreeNode* root) {
        vector<double> averages;
        vector<TreeNode*> level{root};
        while (!level.empty()) {
            long long sum = 0;
            vector<TreeNode*> children;
            for (TreeNode* node : level) {
                sum += node->val;
                if (node->left) {
                    children.push_back(node->left);
                }
                if (node->right) {
                    children.push_back(node->right);
                }
            }
            averages.push_back((double) sum / ssize(level));
            level = move(children);
        }
        return averages;
    }
};
