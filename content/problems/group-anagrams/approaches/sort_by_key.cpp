class Solution {
public:
    vector<vector<string>> groupAnagrams(vector<string>& strs) {
        vector<KeyedWord> keyed;
        for (const string& word : strs) {
            string letters = word;
            ranges::sort(letters);
            keyed.push_back({letters, word});
        }
        ranges::sort(keyed, {}, &KeyedWord::key);

        vector<vector<string>> groups;
        for (int i = 0; i < ssize(keyed); i++) {
            if (i == 0 || keyed[i].key != keyed[i - 1].key) {
                groups.emplace_back();
            }
            groups.back().push_back(keyed[i].word);
        }
        return groups;
    }

private:
    struct KeyedWord {
        string key;
        string word;
    };
};
