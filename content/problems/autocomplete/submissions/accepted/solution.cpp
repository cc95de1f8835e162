class Autocomplete {
public:
    void add(string query, int weight) {
        Query& entry = queries[query];
        entry.text = query;
        entry.weight += weight;
        Node* node = &root;
        for (char letter : query) {
            auto& child = node->children[letter];
            if (!child) {
                child = make_unique<Node>();
            }
            node = child.get();
            node->offer(&entry);
        }
    }

    vector<string> top(string prefix) {
        Node* node = &root;
        for (char letter : prefix) {
            if (!node->children.contains(letter)) {
                return {};
            }
            node = node->children[letter].get();
        }
        vector<string> texts;
        for (const Query* query : node->best) {
            texts.push_back(query->text);
        }
        return texts;
    }

private:
    static constexpr int SHOWN = 3;

    struct Query {
        string text;
        long long weight = 0;
    };

    struct Node {
        map<char, unique_ptr<Node>> children;
        vector<const Query*> best; // the top queries below this node

        // Weights only grow, so a dropped query can't return until its own weight changes.
        void offer(const Query* query) {
            if (ranges::find(best, query) == best.end()) {
                best.push_back(query);
            }
            ranges::sort(best, [](const Query* a, const Query* b) {
                return a->weight != b->weight ? a->weight > b->weight : a->text < b->text;
            });
            if (ssize(best) > SHOWN) {
                best.pop_back();
            }
        }
    };

    unordered_map<string, Query> queries; // pointers to its values stay valid as it grows
    Node root;
};
