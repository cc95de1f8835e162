class Solution {
public:
    string serialize(TreeNode* root) {
        string text;
        write(root, "", text);
        return text;
    }

    TreeNode* deserialize(string data) {
        TreeNode above; // the root is its left child
        istringstream lines(data);
        string line;
        while (getline(lines, line)) {
            size_t equals = line.find('=');
            string steps = "L" + line.substr(0, equals);
            char last = steps.back();
            steps.pop_back();
            TreeNode* parent = &above;
            for (char step : steps) {
                parent = step == 'L' ? parent->left : parent->right;
            }
            TreeNode* node = new TreeNode(stoi(line.substr(equals + 1)));
            if (last == 'L') {
                parent->left = node;
            } else {
                parent->right = node;
            }
        }
        return above.left;
    }

private:
    static void write(TreeNode* node, const string& path, string& text) {
        if (node) {
            text += path + '=' + to_string(node->val) + '\n';
            write(node->left, path + 'L', text);
            write(node->right, path + 'R', text);
        }
    }
};
