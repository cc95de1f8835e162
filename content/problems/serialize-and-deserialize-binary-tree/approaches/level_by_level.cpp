class Solution {
public:
    string serialize(TreeNode* root) {
        string text;
        queue<TreeNode*> waiting;
        waiting.push(root);
        while (!waiting.empty()) {
            TreeNode* node = waiting.front();
            waiting.pop();
            if (node) {
                text += to_string(node->val) + ' ';
                waiting.push(node->left);
                waiting.push(node->right);
            } else {
                text += "# ";
            }
        }
        return text;
    }

    TreeNode* deserialize(string data) {
        istringstream parts(data);
        TreeNode* root = nextNode(parts);
        queue<TreeNode*> waiting;
        waiting.push(root);
        while (!waiting.empty()) {
            TreeNode* node = waiting.front();
            waiting.pop();
            if (node) {
                node->left = nextNode(parts);
                node->right = nextNode(parts);
                waiting.push(node->left);
                waiting.push(node->right);
            }
        }
        return root;
    }

private:
    static TreeNode* nextNode(istringstream& parts) {
        string part;
        parts >> part;
        return part == "#" ? nullptr : new TreeNode(stoi(part));
    }
};
