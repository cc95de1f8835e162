class Solution {
public:
    vector<int> rightSideView(TreeNode* root) {
        if (!root) {
            return {};
        }
        vector<int> visible;
        for (vector<TreeNode*> level{root}; !level.empty(); level = childrenOf(level)) {
            visible.push_back(level.back()->val);
        }
        return visible;
    }

private:
    static vector<TreeNode*> childrenOf(const vector<TreeNode*>& level) {
        vector<TreeNode*> children;
        for (TreeNode* node : level) {
            if (node->left) {
                children.push_back(node->left);
            }
            if (node->right) {
                children.push_back(node->right);
            }
        }
        return children;
    }
};
