class Solution {
public:
    vector<vector<string>> groupAnagrams(vector<string>& strs) {
        unordered_map<string, vector<string>> groups; // key: how often each letter occurs
        for (const string& word : strs) {
            // A string, because an array has no standard hash. A char can count to 100.
            string counts(26, '\0');
            for (char letter : word) {
                counts[letter - 'a']++;
            }
            groups[counts].push_back(word);
        }
        vector<vector<string>> all;
        for (auto& [counts, group] : groups) {
            all.push_back(std::move(group));
        }
        return all;
    }
};
