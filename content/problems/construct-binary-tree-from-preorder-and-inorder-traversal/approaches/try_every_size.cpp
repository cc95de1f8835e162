class Solution {
public:
    TreeNode* buildTree(vector<int>& preorder, vector<int>& inorder) {
        return build(preorder, inorder);
    }

private:
    static TreeNode* build(span<int> preorder, span<int> inorder) {
        TreeNode* root = new TreeNode(preorder[0]);
        int split = 1; // where the right subtree starts in both lists
        while (setOf(preorder.subspan(split)) != setOf(inorder.subspan(split))) {
            split++;
        }
        if (split > 1) {
            root->left = build(preorder.subspan(1, split - 1), inorder.first(split - 1));
        }
        if (split < ssize(preorder)) {
            root->right = build(preorder.subspan(split), inorder.subspan(split));
        }
        return root;
    }

    static unordered_set<int> setOf(span<int> values) {
        return unordered_set<int>(values.begin(), values.end());
    }
};
