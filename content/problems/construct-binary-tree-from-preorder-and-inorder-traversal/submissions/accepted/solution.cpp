class Solution {
public:
    TreeNode* buildTree(vector<int>& preorder, vector<int>& inorder) {
        TreeNode* root = new TreeNode(preorder[0]);
        stack<TreeNode*> open; // nodes whose right subtree hasn't started
        open.push(root);
        int next = 0; // in inorder
        for (int i = 1; i < ssize(preorder); i++) {
            TreeNode* node = new TreeNode(preorder[i]);
            TreeNode* parent = nullptr;
            while (!open.empty() && open.top()->val == inorder[next]) {
                parent = open.top();
                open.pop();
                next++;
            }
            if (parent) {
                parent->right = node;
            } else {
                open.top()->left = node;
            }
            open.push(node);
        }
        return root;
    }
};
