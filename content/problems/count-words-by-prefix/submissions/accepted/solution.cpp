class Solution {
public:
    vector<int> countByPrefix(vector<string>& words, vector<string>& prefixes) {
        Node root;
        for (const string& word : words) {
            Node* node = &root;
            for (char c : word) {
                if (!node->children.contains(c)) {
                    node->children[c] = make_unique<Node>();
                }
                node = node->children[c].get();
                node->count++;
            }
        }

        vector<int> result;
        for (const string& prefix : prefixes) {
            result.push_back(lookUp(root, prefix));
        }
        return result;
    }

private:
    struct Node {
        map<char, unique_ptr<Node>> children;
        int count = 0; // words that start with this prefix
    };

    int lookUp(const Node& root, const string& prefix) {
        const Node* node = &root;
        for (char c : prefix) {
            if (!node->children.contains(c)) {
                return 0;
            }
            node = node->children.at(c).get();
        }
        return node->count;
    }
};
