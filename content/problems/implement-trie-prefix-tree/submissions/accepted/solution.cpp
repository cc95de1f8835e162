class Trie {
public:
    void insert(string word) {
        Node* node = &root;
        for (char letter : word) {
            auto& child = node->children[letter];
            if (!child) {
                child = make_unique<Node>();
            }
            node = child.get();
        }
        node->isWord = true;
    }

    bool search(string word) {
        Node* node = find(word);
        return node && node->isWord;
    }

    bool startsWith(string prefix) {
        return find(prefix) != nullptr;
    }

private:
    struct Node {
        map<char, unique_ptr<Node>> children;
        bool isWord = false;
    };

    Node root;

    // Returns nullptr if no word starts with the prefix.
    Node* find(const string& prefix) {
        Node* node = &root;
        for (char letter : prefix) {
            auto child = node->children.find(letter);
            if (child == node->children.end()) {
                return nullptr;
            }
            node = child->second.get();
        }
        return node;
    }
};
