class Solution {
public:
    int lowestCommonAncestor(TreeNode* root, int p, int q) {
        unordered_map<int, int> parents = findParents(root);
        unordered_set<int> ancestorsOfP{root->val};
        for (int ancestor = p; ancestor != root->val; ancestor = parents[ancestor]) {
            ancestorsOfP.insert(ancestor);
        }
        int ancestor = q;
        while (!ancestorsOfP.contains(ancestor)) {
            ancestor = parents[ancestor];
        }
        return ancestor;
    }

private:
    // Maps the value of each node except the root to its parent's value.
    static unordered_map<int, int> findParents(TreeNode* root) {
        unordered_map<int, int> parents;
        queue<TreeNode*> waiting;
        waiting.push(root);
        while (!waiting.empty()) {
            TreeNode* node = waiting.front();
            waiting.pop();
            for (TreeNode* child : {node->left, node->right}) {
                if (child) {
                    parents[child->val] = node->val;
                    waiting.push(child);
                }
            }
        }
        return parents;
    }
};
