class Solution {
public:
    TreeNode* buildTree(vector<int>& inorder, vector<int>& postorder) {
        for (int i = 0; i < ssize(inorder); i++) {
            position[inorder[i]] = i;
        }
        remaining = ssize(postorder);
        return build(postorder, 0, ssize(inorder) - 1);
    }

private:
    unordered_map<int, int> position;
    int remaining = 0;

    TreeNode* build(const vector<int>& postorder, int first, int last) {
        if (first > last) {
            return nullptr;
        }
        remaining--;
        auto* node = new TreeNode(postorder[remaining]);
        int middle = position[node->val];
        node->right = build(postorder, middle + 1, last);
        node->left = build(postorder, first, middle - 1);
        return node;
    }
};
