class Solution {
public:
    string serialize(TreeNode* root) {
        string text;
        write(root, text);
        return text;
    }

    TreeNode* deserialize(string data) {
        istringstream parts(data);
        return read(parts);
    }

private:
    static void write(TreeNode* node, string& text) {
        if (!node) {
            text += "# ";
            return;
        }
        text += to_string(node->val) + ' ';
        write(node->left, text);
        write(node->right, text);
    }

    static TreeNode* read(istringstream& parts) {
        string part;
        parts >> part;
        if (part == "#") {
            return nullptr;
        }
        TreeNode* node = new TreeNode(stoi(part));
        node->left = read(parts);
        node->right = read(parts);
        return node;
    }
};
