class Solution {
public:
    bool isSubtree(TreeNode* root, TreeNode* subRoot) {
        unordered_map<string, int> numbers; // by value and the numbers of both children
        int wanted = numberAll(subRoot, numbers)[subRoot];
        for (auto [node, number] : numberAll(root, numbers)) {
            if (number == wanted) {
                return true;
            }
        }
        return false;
    }

private:
    // Numbers all subtrees, so that equal ones get the same number.
    static unordered_map<TreeNode*, int> numberAll(
            TreeNode* root, unordered_map<string, int>& numbers) {
        vector<TreeNode*> nodes = {root}; // parents before their children
        for (int i = 0; i < ssize(nodes); i++) {
            TreeNode* node = nodes[i];
            if (node->left) {
                nodes.push_back(node->left);
            }
            if (node->right) {
                nodes.push_back(node->right);
            }
        }
        unordered_map<TreeNode*, int> number = {{nullptr, 0}};
        for (TreeNode* node : views::reverse(nodes)) {
            // A string, because the standard library can't hash a tuple.
            string key = format("{} {} {}", node->val, number[node->left], number[node->right]);
            numbers.try_emplace(key, numbers.size() + 1);
            number[node] = numbers[key];
        }
        return number;
    }
};
