class Solution {
public:
    bool isSymmetric(TreeNode* root) {
        return areMirrors(root->left, root->right);
    }

private:
    static bool areMirrors(TreeNode* a, TreeNode* b) {
        if (!a || !b) {
            return a == b;
        }
        return a->val == b->val && areMirrors(a->left, b->right) && areMirrors(a->right, b->left);
    }
};
