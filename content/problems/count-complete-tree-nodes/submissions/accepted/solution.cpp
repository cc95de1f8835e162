class Solution {
public:
    int countNodes(TreeNode* root) {
        int count = 0;
        TreeNode* node = root;
        while (node) {
            int rightHeight = height(node->right);
            count += 1 << rightHeight; // this node and the perfect subtree
            node = height(node->left) == rightHeight ? node->right : node->left;
        }
        return count;
    }

private:
    static int height(TreeNode* node) {
        int levels = 0;
        for (; node; node = node->left) {
            levels++;
        }
        return levels;
    }
};
