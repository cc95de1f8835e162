class Solution {
public:
    bool isBalanced(TreeNode* root) {
        unordered_map<TreeNode*, int> heights{{nullptr, 0}};
        vector<TreeNode*> nodes = parentsFirst(root);
        ranges::reverse(nodes);
        for (TreeNode* node : nodes) {
            int left = heights[node->left];
            int right = heights[node->right];
            if (abs(left - right) > 1) {
                return false;
            }
            heights[node] = 1 + max(left, right);
        }
        return true;
    }

private:
    static vector<TreeNode*> parentsFirst(TreeNode* root) {
        vector<TreeNode*> nodes;
        if (root) {
            nodes.push_back(root);
        }
        for (int i = 0; i < ssize(nodes); i++) {
            for (TreeNode* child : {nodes[i]->left, nodes[i]->right}) {
                if (child) {
                    nodes.push_back(child);
                }
            }
        }
        return nodes;
    }
};
