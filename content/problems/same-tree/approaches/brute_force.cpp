class Solution {
public:
    bool isSameTree(TreeNode* p, TreeNode* q) {
        vector<optional<int>> first;
        vector<optional<int>> second;
        preorder(p, first);
        preorder(q, second);
        return first == second;
    }

private:
    static void preorder(TreeNode* node, vector<optional<int>>& values) {
        if (node) {
            values.push_back(node->val);
            preorder(node->left, values);
            preorder(node->right, values);
        } else {
            values.push_back(nullopt); // the missing children determine the shape
        }
    }
};
