class Solution {
public:
    int kthSmallest(TreeNode* root, int k) {
        stack<TreeNode*> open; // ancestors whose left subtree is being visited
        pushLeftEdge(open, root);
        for (int rank = 1; rank < k; rank++) {
            TreeNode* node = open.top();
            open.pop();
            pushLeftEdge(open, node->right);
        }
        return open.top()->val;
    }

private:
    static void pushLeftEdge(stack<TreeNode*>& open, TreeNode* node) {
        for (; node; node = node->left) {
            open.push(node);
        }
    }
};
