class Solution {
public:
    vector<vector<int>> palindromePairs(vector<string>& words) {
        unordered_map<string, int> reversed;
        for (int i = 0; i < ssize(words); i++) {
            reversed[string(words[i].rbegin(), words[i].rend())] = i;
        }
        vector<vector<int>> pairs;
        for (int i = 0; i < ssize(words); i++) {
            string_view word = words[i];
            for (int cut = 0; cut <= ssize(word); cut++) {
                string_view prefix = word.substr(0, cut);
                string_view suffix = word.substr(cut);
                if (isPalindrome(suffix)) {
                    auto right = reversed.find(string(prefix));
                    if (right != reversed.end() && right->second != i) {
                        pairs.push_back({i, right->second});
                    }
                }
                if (cut > 0 && isPalindrome(prefix)) {
                    auto left = reversed.find(string(suffix));
                    if (left != reversed.end()) {
                        pairs.push_back({left->second, i});
                    }
                }
            }
        }
        return pairs;
    }

private:
    static bool isPalindrome(string_view text) {
        return equal(text.begin(), text.begin() + text.size() / 2, text.rbegin());
    }
};
