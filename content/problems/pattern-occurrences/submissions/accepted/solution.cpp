class Solution {
public:
    vector<int> occurrences(string text, string pattern) {
        vector<int> border = borders(pattern);
        vector<int> found;
        int matched = 0; // length of the longest prefix of the pattern that ends here
        for (int i = 0; i < ssize(text); i++) {
            while (matched > 0 && (matched == ssize(pattern) || pattern[matched] != text[i])) {
                matched = border[matched];
            }
            if (pattern[matched] == text[i]) {
                matched++;
            }
            if (matched == ssize(pattern)) {
                found.push_back(i - matched + 1);
            }
        }
        return found;
    }

private:
    // KMP prefix function: for each q, the length of the longest proper prefix of the first q
    // characters that's also a suffix.
    static vector<int> borders(const string& pattern) {
        vector<int> border(pattern.size() + 1);
        int length = 0;
        for (int q = 2; q <= ssize(pattern); q++) {
            while (length > 0 && pattern[length] != pattern[q - 1]) {
                length = border[length];
            }
            if (pattern[length] == pattern[q - 1]) {
                length++;
            }
            border[q] = length;
        }
        return border;
    }
};
