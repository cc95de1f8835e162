class Solution {
public:
    TreeNode* buildTree(vector<int>& preorder, vector<int>& inorder) {
        return build(preorder, inorder);
    }

private:
    static TreeNode* build(const vector<int>& preorder, const vector<int>& inorder) {
        if (preorder.empty()) {
            return nullptr;
        }
        TreeNode* root = new TreeNode(preorder[0]);
        int left = ranges::find(inorder, root->val) - inorder.begin(); // size of the left subtree
        int end = inorder.size();
        root->left = build(copyOf(preorder, 1, left + 1), copyOf(inorder, 0, left));
        root->right = build(copyOf(preorder, left + 1, end), copyOf(inorder, left + 1, end));
        return root;
    }

    static vector<int> copyOf(const vector<int>& values, int from, int to) {
        return vector<int>(values.begin() + from, values.begin() + to);
    }
};
