class Solution {
public:
    TreeNode* buildTree(vector<int>& preorder, vector<int>& inorder) {
        for (int i = 0; i < ssize(inorder); i++) {
            position[inorder[i]] = i;
        }
        return build(preorder, 0, ssize(inorder) - 1);
    }

private:
    unordered_map<int, int> position;
    int next = 0;

    // Builds the subtree with these positions in inorder.
    TreeNode* build(const vector<int>& preorder, int first, int last) {
        if (first > last) {
            return nullptr;
        }
        auto node = new TreeNode(preorder[next++]);
        int middle = position[node->val];
        node->left = build(preorder, first, middle - 1);
        node->right = build(preorder, middle + 1, last);
        return node;
    }
};
