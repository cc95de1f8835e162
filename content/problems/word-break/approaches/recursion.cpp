class Solution {
public:
    bool wordBreak(string s, vector<string>& wordDict) {
        return splits(s, wordDict, 0);
    }

private:
    // Whether the suffix from index i on can be split into words.
    static bool splits(string_view s, const vector<string>& wordDict, int i) {
        if (i == ssize(s)) {
            return true;
        }
        for (const string& word : wordDict) {
            if (s.substr(i).starts_with(word) && splits(s, wordDict, i + word.size())) {
                return true;
            }
        }
        return false;
    }
};
