class Solution {
public:
    bool isSubtree(TreeNode* root, TreeNode* subRoot) {
        int wanted = parentsFirst(subRoot).size();
        vector<TreeNode*> nodes = parentsFirst(root);
        unordered_map<TreeNode*, int> sizes; // 0 for nullptr
        for (int i = nodes.size() - 1; i >= 0; i--) {
            TreeNode* node = nodes[i];
            int size = 1 + sizes[node->left] + sizes[node->right];
            sizes[node] = size;
            if (size == wanted && isSame(node, subRoot)) {
                return true;
            }
        }
        return false;
    }

private:
    static vector<TreeNode*> parentsFirst(TreeNode* root) {
        vector<TreeNode*> nodes = {root};
        for (int i = 0; i < ssize(nodes); i++) {
            TreeNode* node = nodes[i];
            if (node->left) {
                nodes.push_back(node->left);
            }
            if (node->right) {
                nodes.push_back(node->right);
            }
        }
        return nodes;
    }

    static bool isSame(TreeNode* a, TreeNode* b) {
        if (!a || !b) {
            return a == b;
        }
        return a->val == b->val && isSame(a->left, b->left) && isSame(a->right, b->right);
    }
};
