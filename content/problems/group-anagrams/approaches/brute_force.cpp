// Compares each word with the first one of every group.
class Solution {
public:
    vector<vector<string>> groupAnagrams(vector<string>& strs) {
        vector<vector<string>> groups;
        for (const string& word : strs) {
            array<int, 26> letters = countLetters(word);
            auto match = ranges::find_if(groups, [&](const vector<string>& group) {
                return countLetters(group[0]) == letters;
            });
            if (match != groups.end()) {
                match->push_back(word);
            } else {
                groups.push_back({word});
            }
        }
        return groups;
    }

private:
    static array<int, 26> countLetters(const string& word) {
        array<int, 26> counts = {};
        for (char letter : word) {
            counts[letter - 'a']++;
        }
        return counts;
    }
};
