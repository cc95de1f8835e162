class Trie {
public:
    void insert(string word) {
        words.insert(word);
    }

    bool search(string word) {
        return words.contains(word);
    }

    bool startsWith(string prefix) {
        return ranges::any_of(words, [&](const string& word) { return word.starts_with(prefix); });
    }

private:
    unordered_set<string> words;
};
