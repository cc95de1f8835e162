class Solution {
public:
    int diameterOfBinaryTree(TreeNode* root) {
        unordered_map<TreeNode*, int> heights{{nullptr, 0}};
        vector<TreeNode*> nodes = parentsFirst(root);
        ranges::reverse(nodes);
        int longest = 0;
        for (TreeNode* node : nodes) {
            int left = heights[node->left];
            int right = heights[node->right];
            longest = max(longest, left + right);
            heights[node] = 1 + max(left, right);
        }
        return longest;
    }

private:
    static vector<TreeNode*> parentsFirst(TreeNode* root) {
        vector<TreeNode*> nodes{root};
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
