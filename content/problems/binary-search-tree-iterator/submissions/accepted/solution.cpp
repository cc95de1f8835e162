class BSTIterator {
public:
    BSTIterator(TreeNode* root) {
        pushLeftEdge(root);
    }

    int next() {
        TreeNode* node = pending.top();
        pending.pop();
        pushLeftEdge(node->right);
        return node->val;
    }

    bool hasNext() {
        return !pending.empty();
    }

private:
    stack<TreeNode*> pending;

    void pushLeftEdge(TreeNode* top) {
        for (TreeNode* node = top; node; node = node->left) {
            pending.push(node);
        }
    }
};
