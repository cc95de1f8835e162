class WordDictionary {
public:
    void addWord(string word) {
        words.insert(word);
    }

    bool search(string word) {
        auto matches = [](char wanted, char letter) { return wanted == '.' || wanted == letter; };
        for (const string& stored : words) {
            if (ranges::equal(word, stored, matches)) { // false if the lengths differ
                return true;
            }
        }
        return false;
    }

private:
    unordered_set<string> words;
};
