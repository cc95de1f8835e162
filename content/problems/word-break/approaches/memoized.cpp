class Solution {
public:
    bool wordBreak(string s, vector<string>& wordDict) {
        vector<optional<bool>> cache(s.size());
        return splits(s, wordDict, 0, cache);
    }

private:
    // Whether the suffix from index i on can be split into words.
    static bool splits(
            string_view s, const vector<string>& wordDict, int i, vector<optional<bool>>& cache) {
        if (i == ssize(s)) {
            return true;
        }
        if (cache[i].has_value()) {
            return *cache[i];
        }
        for (const string& word : wordDict) {
            if (s.substr(i).starts_with(word) && splits(s, wordDict, i + word.size(), cache)) {
                cache[i] = true;
                return true;
            }
        }
        cache[i] = false;
        return false;
    }
};
