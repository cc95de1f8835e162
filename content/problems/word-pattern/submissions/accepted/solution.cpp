class Solution {
public:
    bool wordPattern(string pattern, string s) {
        vector<string> words;
        istringstream stream(s);
        for (string word; stream >> word;) {
            words.push_back(word);
        }
        if (words.size() != pattern.size()) {
            return false;
        }
        unordered_map<char, string> wordOf;
        unordered_map<string, char> letterOf;
        for (int i = 0; i < ssize(words); i++) {
            char letter = pattern[i];
            wordOf.try_emplace(letter, words[i]);
            letterOf.try_emplace(words[i], letter);
            if (wordOf[letter] != words[i] || letterOf[words[i]] != letter) {
                return false;
            }
        }
        return true;
    }
};
