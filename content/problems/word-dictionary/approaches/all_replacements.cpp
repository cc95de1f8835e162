class WordDictionary {
public:
    void addWord(string word) {
        words.insert(word);
    }

    bool search(string word) {
        size_t dot = word.find('.');
        if (dot == string::npos) {
            return words.contains(word);
        }
        // Replace the first dot, and leave the others to the recursion.
        for (char letter = 'a'; letter <= 'z'; letter++) {
            word[dot] = letter;
            if (search(word)) {
                return true;
            }
        }
        return false;
    }

private:
    unordered_set<string> words;
};
