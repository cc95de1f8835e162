class Solution {
public:
    vector<string> letterCombinations(string digits) {
        vector<string> words;
        extend("", digits, words);
        return words;
    }

private:
    // The letters on the keys 2 to 9.
    static constexpr string_view LETTERS[] = {
        "abc", "def", "ghi", "jkl", "mno", "pqrs", "tuv", "wxyz"};

    // Adds all words that start with this prefix.
    static void extend(const string& prefix, const string& digits, vector<string>& words) {
        if (prefix.size() == digits.size()) {
            words.push_back(prefix);
            return;
        }
        char digit = digits[prefix.size()];
        for (char letter : LETTERS[digit - '2']) {
            extend(prefix + letter, digits, words);
        }
    }
};
