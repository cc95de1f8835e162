class Solution {
public:
    vector<string> longestCodes(vector<string>& codes, vector<string>& numbers) {
        Node root;
        for (const string& code : codes) {
            Node* node = &root;
            for (char digit : code) {
                if (!node->children.contains(digit)) {
                    node->children[digit] = make_unique<Node>();
                }
                node = node->children[digit].get();
            }
            node->isCode = true;
        }

        vector<string> result;
        for (const string& phone : numbers) {
            result.push_back(lookUp(root, phone));
        }
        return result;
    }

private:
    struct Node {
        map<char, unique_ptr<Node>> children;
        bool isCode = false;
    };

    string lookUp(const Node& root, const string& phone) {
        int longest = 0;
        const Node* node = &root;
        for (int i = 0; i < ssize(phone); i++) {
            if (!node->children.contains(phone[i])) {
                break;
            }
            node = node->children.at(phone[i]).get();
            if (node->isCode) {
                longest = i + 1;
            }
        }
        return phone.substr(0, longest);
    }
};
