class Solution {
public:
    vector<int> lettersBeforeTypo(vector<string>& words, vector<string>& typed) {
        Node root;
        for (const string& word : words) {
            Node* node = &root;
            for (char c : word) {
                if (!node->children.contains(c)) {
                    node->children[c] = make_unique<Node>();
                }
                node = node->children[c].get();
            }
        }

        vector<int> result;
        for (const string& text : typed) {
            result.push_back(lookUp(root, text));
        }
        return result;
    }

private:
    struct Node {
        map<char, unique_ptr<Node>> children;
    };

    int lookUp(const Node& root, const string& text) {
        const Node* node = &root;
        for (int i = 0; i < ssize(text); i++) {
            if (!node->children.contains(text[i])) {
                return i;
            }
            node = node->children.at(text[i]).get();
        }
        return ssize(text);
    }
};
