// Finds the smallest subtree that has as many nodes in the range as the whole tree.
class Solution {
public:
    TreeNode* lowestCommonAncestor(TreeNode* root, TreeNode* p, TreeNode* q) {
        int low = min(p->val, q->val);
        int high = max(p->val, q->val);
        return smallest(root, low, high, count(root, low, high));
    }

private:
    // Returns nullptr if the subtree doesn't have them all.
    static TreeNode* smallest(TreeNode* node, int low, int high, int total) {
        if (!node || count(node, low, high) < total) {
            return nullptr;
        }
        if (TreeNode* left = smallest(node->left, low, high, total)) {
            return left;
        }
        if (TreeNode* right = smallest(node->right, low, high, total)) {
            return right;
        }
        return node;
    }

    static int count(TreeNode* node, int low, int high) {
        if (!node) {
            return 0;
        }
        int here = low <= node->val && node->val <= high ? 1 : 0;
        return here + count(node->left, low, high) + count(node->right, low, high);
    }
};
