class Solution {
public:
    vector<string> expand(string s) {
        vector<string> options;
        int start = 0;
        while (start < ssize(s)) {
            int last = s[start] == '{' ? s.find('}', start) : start;
            string letters = s.substr(start, last - start + 1);
            erase_if(letters, [](char c) { return !isalpha(c); });
            ranges::sort(letters);
            options.push_back(letters);
            start = last + 1;
        }
        vector<string> words;
        string word;
        build(options, word, words);
        return words;
    }

private:
    static void build(const vector<string>& options, string& word, vector<string>& words) {
        if (word.size() == options.size()) {
            words.push_back(word);
            return;
        }
        for (char letter : options[word.size()]) {
            word.push_back(letter);
            build(options, word, words);
            word.pop_back();
        }
    }
};
