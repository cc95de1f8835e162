class Trie {
public:
    void insert(string word) {
        if (search(word)) {
            return;
        }
        Node* node = &root;
        for (char letter : word) {
            auto& child = node->children[letter];
            if (!child) {
                child = make_unique<Node>();
            }
            node = child.get();
            node->words++;
        }
        node->isWord = true;
    }

    bool search(string word) {
        const Node* node = find(word);
        return node && node->isWord;
    }

    bool startsWith(string prefix) {
        return find(prefix) != nullptr;
    }

    bool erase(string word) {
        if (!search(word)) {
            return false;
        }
        Node* node = &root;
        for (char letter : word) {
            Node* child = node->children[letter].get();
            if (--child->words == 0) {
                node->children.erase(letter); // this also frees the rest of the word
                return true;
            }
            node = child;
        }
        node->isWord = false;
        return true;
    }

private:
    struct Node {
        map<char, unique_ptr<Node>> children;
        int words = 0; // number of words with this prefix; never 0, except in the root
        bool isWord = false;
    };

    Node root;

    const Node* find(const string& prefix) const {
        const Node* node = &root;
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
